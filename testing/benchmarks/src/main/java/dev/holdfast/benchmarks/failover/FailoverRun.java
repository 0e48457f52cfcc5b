package dev.holdfast.benchmarks.failover;

import dev.holdfast.endtoend.DatabaseControl.Durability;
import dev.holdfast.endtoend.WriteTraffic;
import java.time.Duration;

/**
 * The result of injecting one fault.
 *
 * @param system the name of the HA system
 * @param recoveryTime the time from the repair until the node was a fully recovered standby
 */
record FailoverRun(
        String system, Fault fault, WriteTraffic.Result traffic, Duration recoveryTime, SelfReport selfReport) {

    /** Returns whether the guarantees of the durability mode were met. */
    boolean hasPassed(Durability durability) {
        return switch (durability) {
            case QUORUM -> traffic.lost().isEmpty() && traffic.splitBrain().isEmpty();
            // A thawed host may acknowledge a write just before its lease watchdog runs.
            case ASYNC ->
                isLossReported()
                        && (fault == Fault.FREEZE || traffic.splitBrain().isEmpty());
        };
    }

    /** Returns whether the reported loss equals the loss that the writers counted. */
    private boolean isLossReported() {
        return selfReport.loss().filter(loss -> loss.isConsistentWith(traffic)).isPresent();
    }

    @Override
    public String toString() {
        return "%s, %s: %s; %srecovered %d ms after the repair; %s"
                .formatted(
                        system,
                        fault,
                        traffic,
                        selfReport.loss().map(loss -> loss + "; ").orElse(""),
                        recoveryTime.toMillis(),
                        selfReport.phases());
    }
}
