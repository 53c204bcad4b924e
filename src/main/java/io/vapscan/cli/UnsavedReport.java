package io.vapscan.cli;

import io.vapscan.object.WellFormed;
import io.vapscan.report.RunInfo;
import io.vapscan.report.Whereabouts;
import io.vapscan.scan.ControlInfo;
import io.vapscan.scan.ControlReport;
import io.vapscan.scan.RuleResponse;
import io.vapscan.scan.RuleStatus;
import io.vapscan.scan.ScanReport;
import io.vapscan.scan.ScannedObject;
import io.vapscan.scan.Violation;
import io.vapscan.triage.SavedReport;
import io.vapscan.triage.SavedResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What fails in a scan, as it would be read from its report in JSON. */
final class UnsavedReport {

    private final Whereabouts whereabouts;
    private final Map<Integer, SavedResult> results = new TreeMap<>();
    private final Map<String, String> files = new HashMap<>();

    private UnsavedReport(Whereabouts whereabouts) {
        this.whereabouts = whereabouts;
    }

    /** The failures of a report that has its messages. */
    static SavedReport of(ScanReport report, RunInfo run) {
        UnsavedReport all = new UnsavedReport(new Whereabouts(report, run));
        for (ControlReport control : report.controls()) {
            control.responses(RuleStatus.FAILED).forEach(response -> all.add(control.control(), response));
        }
        return SavedReport.of(List.copyOf(all.results.values()), all.files, Map.of());
    }

    private void add(ControlInfo control, RuleResponse response) {
        ScannedObject object = response.object();
        List<SavedResult.Failure> failures = results.computeIfAbsent(object.ordinal(), ordinal -> begin(object))
                .failures();
        for (Violation violation : response.violations()) {
            failures.add(new SavedResult.Failure(
                    control.id(),
                    control.name(),
                    control.severity().title(),
                    whereabouts.line(response),
                    WellFormed.of(violation.message()),
                    true));
        }
    }

    private SavedResult begin(ScannedObject object) {
        String id = whereabouts.id(object);
        files.put(id, whereabouts.file(object));
        return new SavedResult(id, new ArrayList<>());
    }
}
