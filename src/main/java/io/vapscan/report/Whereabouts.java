package io.vapscan.report;

import io.vapscan.scan.RuleResponse;
import io.vapscan.scan.ScanReport;
import io.vapscan.scan.ScannedObject;

/** How a report in Kubescape's layout names and places what a scan found, for who compares with such a report without writing one. */
public final class Whereabouts {

    private final SourceRoot root;
    private final Places places;

    /** Those in the report of that run. */
    public Whereabouts(ScanReport report, RunInfo run) {
        this.root = SourceRoot.of(run, report.inputs().paths());
        this.places = Places.of(report, run.files());
    }

    /** The object's {@code resourceID}. */
    public String id(ScannedObject object) {
        return new ResourceIds(root).of(object);
    }

    /** The {@code relativePath} of its file. */
    public String file(ScannedObject object) {
        return root.place(object.source().path()).file();
    }

    /** The finding's line, from 1. */
    public int line(RuleResponse response) {
        return places.at(response).line();
    }
}
