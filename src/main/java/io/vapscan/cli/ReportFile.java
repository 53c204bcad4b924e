package io.vapscan.cli;

import io.vapscan.manifest.Limits;
import io.vapscan.manifest.TreeReader;
import io.vapscan.object.Fields;
import io.vapscan.object.JsonTree;
import io.vapscan.object.Lists;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * A saved report, JSON or YAML. Nearly all of it is {@code results}, some 50 KB for each object, of which a reader wants little: of a
 * file of JSON only one result is in memory at a time.
 *
 * @param tree the report; its list of results may be empty
 * @param results what was wanted of each result, in their order
 */
record ReportFile<R>(Map<String, Object> tree, List<R> results) {

    private static final String RESULTS = "results";

    /**
     * Reads a report.
     *
     * @param wanted takes from a result what is to be kept
     * @throws Failure for what holds no mapping
     */
    static <R> ReportFile<R> read(String file, Console console, Function<Map<String, Object>, R> wanted)
            throws IOException {
        byte[] once = Files.isRegularFile(Path.of(file)) ? null : console.content(file);
        try (InputStream in = once == null ? Files.newInputStream(Path.of(file)) : new ByteArrayInputStream(once)) {
            List<R> results = new ArrayList<>();
            return new ReportFile<>(
                    JsonTree.of(in, RESULTS, result -> results.add(wanted.apply(Fields.map(result)))), results);
        } catch (JsonTree.Unreadable otherwise) {
            // It may be YAML; if not, that reader says where and why.
            TreeReader.Result read =
                    TreeReader.read(file, once == null ? console.content(file) : once, Limits.ANY_LENGTH);
            if (read instanceof TreeReader.Tree tree) {
                return new ReportFile<>(tree.fields(), Lists.mapped(Fields.maps(tree.fields(), RESULTS), wanted));
            }
            throw Failure.usage(((TreeReader.Fault) read).text());
        }
    }
}
