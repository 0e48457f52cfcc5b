package dev.holdfast.benchmarks.failover;

import dev.holdfast.endtoend.ReportedDataLoss;
import java.util.Optional;

/**
 * What the system under test reports about a run.
 *
 * @param phases the duration of each phase; empty if not reported
 * @param loss the data loss; empty if not reported
 */
record SelfReport(String phases, Optional<ReportedDataLoss> loss) {

    static final SelfReport NONE = new SelfReport("", Optional.empty());
}
