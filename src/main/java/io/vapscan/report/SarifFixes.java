package io.vapscan.report;

import io.vapscan.edit.Fix;
import io.vapscan.edit.TextEdit;
import io.vapscan.object.Lists;
import io.vapscan.scan.Depth;
import io.vapscan.scan.Paths;
import io.vapscan.scan.RuleResponse;
import io.vapscan.scan.ScanReport;
import io.vapscan.scan.ScannedObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The {@code fixes} of SARIF results: edits that a viewer can apply to the file. Each is proved by reading its file again, which takes
 * its time: {@link Depth#FIRST_FIXES} findings have some, those of the first objects.
 */
final class SarifFixes {

    private final Places places;
    private final int lastObject;
    private int made;

    SarifFixes(ScanReport report, Places places) {
        this.places = places;
        this.lastObject = lastObject(report, places);
    }

    /** The ordinal of the object with which there are enough fixes. */
    private static int lastObject(ScanReport report, Places places) {
        int found = 0;
        ObjectRows rows = new ObjectRows(report, 1);
        while (rows.hasNext()) {
            ObjectRows.Row row = rows.next().get(0);
            for (ObjectRows.ControlResponses control : row.controls()) {
                found += Lists.count(control.responses(), response -> isFixable(response, places));
            }
            if (found >= Depth.FIRST_FIXES) {
                return row.object().ordinal();
            }
        }
        return Integer.MAX_VALUE;
    }

    private static boolean isFixable(RuleResponse response, Places places) {
        return response.isListed()
                && response.paths().hasFix()
                && (response.paths().at() != null || places.text(response.object()) != null);
    }

    /** The finding's fixes; none where not all of them can be brought into the text. */
    List<Object> of(RuleResponse response) {
        List<Fix> fixes = fixes(response.paths());
        boolean enough = made >= Depth.FIRST_FIXES || response.object().ordinal() > lastObject;
        SourceText text = fixes.isEmpty() || enough ? null : places.text(response.object());
        if (text == null) {
            return List.of();
        }
        made++;
        ScannedObject object = response.object();
        List<TextEdit> edits = text.edits().of(object.source().start(), object.object(), fixes);
        if (edits.isEmpty()) {
            return List.of();
        }
        String description = fixes.stream().map(SarifFixes::inWords).collect(Collectors.joining("; "));
        return List.of(Tree.of(
                "description", Tree.of("text", SarifResult.unlinked(description)),
                "artifactChanges",
                        List.of(Tree.of(
                                "artifactLocation",
                                Tree.of(
                                        "uri",
                                        SarifResult.uri(
                                                response.object().source().path())),
                                "replacements",
                                edits.stream().map(SarifFixes::replacement).toList()))));
    }

    private static List<Fix> fixes(Paths paths) {
        List<Fix> fixes = new ArrayList<>();
        paths.fix().forEach(fix -> fixes.add(new Fix("", fix.path(), fix.value(), fix.type())));
        paths.delete().forEach(path -> fixes.add(new Fix("", path, null, "")));
        return fixes;
    }

    private static String inWords(Fix fix) {
        String text = fix.text();
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    private static Object replacement(TextEdit edit) {
        return Tree.of(
                "deletedRegion",
                        Tree.of(
                                "startLine", edit.from().line(),
                                "startColumn", edit.from().column(),
                                "endLine", edit.to().line(),
                                "endColumn", edit.to().column()),
                "insertedContent", Tree.of("text", edit.text()));
    }
}
