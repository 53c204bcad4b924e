package io.vapscan.report;

import io.vapscan.admission.AdmissionResponse;
import io.vapscan.admission.AdmissionScan;
import io.vapscan.admission.CompiledPolicy;
import io.vapscan.admission.Denial;
import io.vapscan.admission.Operation;
import io.vapscan.object.Fields;
import io.vapscan.object.JsonText;
import io.vapscan.object.Lists;
import io.vapscan.object.Metadata;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** {@code -f admission}: what a server would answer, object by object, as indented JSON. */
public final class AdmissionReport {

    private AdmissionReport() {}

    /** The report's text, a newline at its end. */
    public static String text(AdmissionScan.Report report) {
        return JsonText.indented(tree(report)) + "\n";
    }

    /** Writes the same text without holding it; so many threads judge objects and make their part of it. */
    public static void write(AdmissionScan.Report report, int threads, Appendable out) throws IOException {
        List<Map<String, Object>> outcomes = outcomes(report);
        List<Integer> indexes = IntStream.range(0, outcomes.size()).boxed().toList();
        Map<String, Object> tree = tree(report);
        tree.put("outcomes", (JsonText.Written) (form, depth, into) -> {
            List<Ahead.Piece> pieces =
                    Lists.viewed(indexes, i -> text -> JsonText.appendFurther(outcomes.get(i), form, depth, text));
            Iterator<Ahead.Piece> each = pieces.iterator();
            boolean any = FindingElements.writeFirst(each, into);
            new Ahead(threads).write(each, into);
            return any;
        });
        JsonText.write(tree, JsonText.Form.INDENTED, out);
        out.append('\n');
    }

    /** The report as a tree. */
    public static Map<String, Object> tree(AdmissionScan.Report report) {
        Map<String, Object> out = new LinkedHashMap<>();
        out.put("objectModel", report.inputs().written() ? "written" : "decoded");
        if (!report.policies().refusals().isEmpty()) {
            out.put("refusedByServer", report.policies().refusals().byName());
        }
        Map<String, Object> compileErrors = new LinkedHashMap<>();
        for (CompiledPolicy policy : report.policies().policies()) {
            List<String> errors = policy.compileErrors();
            if (!errors.isEmpty()) {
                compileErrors.put(policy.policy().name(), errors);
            }
        }
        if (!compileErrors.isEmpty()) {
            out.put("compileErrors", compileErrors);
        }
        out.put("outcomes", outcomes(report));
        return out;
    }

    private static List<Map<String, Object>> outcomes(AdmissionScan.Report report) {
        Operation operation = report.inputs().options().operation();
        return Lists.viewed(report.outcomes(), outcome -> outcome(outcome, operation));
    }

    private static Map<String, Object> outcome(AdmissionScan.Outcome outcome, Operation operation) {
        Map<String, Object> out = new LinkedHashMap<>();
        if (outcome.result() instanceof AdmissionScan.Undecodable undecodable) {
            out.put("object", Fields.string(outcome.object(), "kind") + "/" + Metadata.name(outcome.object()));
            out.put("operation", operation.name());
            out.put("allowed", false);
            out.put("code", 400);
            out.put("message", undecodable.message());
            out.put("matchedPolicies", List.of());
        } else if (outcome.result() instanceof AdmissionScan.Answered answered) {
            out.put("object", reference(outcome.object()));
            answer(answered, out);
        }
        return out;
    }

    private static String reference(Map<String, Object> object) {
        String namespace = Metadata.namespace(object);
        String name = Metadata.name(object);
        return Fields.string(object, "kind") + "/" + (namespace.isEmpty() ? "" : namespace + "/")
                + (name.isEmpty() ? Metadata.generateName(object) : name);
    }

    private static void answer(AdmissionScan.Answered answered, Map<String, Object> out) {
        AdmissionResponse response = answered.response();
        out.put("operation", response.request().operation().name());
        out.put("allowed", response.allowed());
        Denial denial = response.denial();
        if (denial != null) {
            out.put("code", denial.code());
            out.put("reason", denial.reason());
            out.put("message", response.statusMessage());
        }
        if (!answered.strict().isEmpty()) {
            out.put("strictDecoding", "strict decoding error: " + String.join(", ", answered.strict()));
        }
        if (!response.warnings().isEmpty()) {
            out.put("warnings", response.warnings());
        }
        if (!response.auditAnnotations().isEmpty()) {
            out.put("auditEventAnnotations", response.auditAnnotations());
        }
        out.put("matchedPolicies", response.matchedPolicies());
        if (!response.evaluations().isEmpty()) {
            out.put("evaluations", AdmissionEvaluations.of(response.evaluations()));
        }
        if (!response.unknown().isEmpty()) {
            out.put("unknown", new ArrayList<>(AdmissionEvaluations.unknown(response.unknown())));
        }
    }
}
