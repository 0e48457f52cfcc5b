package dev.holdfast.failover.drplan.model;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Whether a plan could be expected to succeed now.
 *
 * @param status worst status of the checks. {@code UNKNOWN} means that a query failed.
 * @param assessedAt time of the assessment
 * @param checks checks of the steps. Waits, approvals and HTTP calls have none.
 */
public record DrPlanReadiness(Status status, Instant assessedAt, List<Check> checks) {

    /** The result of a check, from best to worst. */
    public enum Status {
        READY,
        /** The step can run, but might miss an objective or overload the system. */
        AT_RISK,
        /** The evidence could not be collected. */
        UNKNOWN,
        NOT_READY
    }

    /** What a check examines. */
    public enum CheckType {
        /** The resources that the step names exist. */
        REFERENCES,
        CAPACITY,
        LAG,
        BACKUP_AGE,
        FAILOVER
    }

    /**
     * The result of one check of one step.
     *
     * @param step step ID
     * @param type what was checked
     * @param status result of the check
     * @param detail evidence for the result
     */
    public record Check(String step, CheckType type, Status status, String detail) {}

    public DrPlanReadiness {
        checks = List.copyOf(checks);
    }

    public static DrPlanReadiness of(List<Check> checks, Instant now) {
        Status worst = checks.stream()
                .map(Check::status)
                .max(Comparator.naturalOrder())
                .orElse(Status.UNKNOWN);
        return new DrPlanReadiness(worst, now, checks);
    }

    /** Returns whether the same checks have the same statuses. Details contain measurements, and always differ. */
    public boolean hasSameStatuses(DrPlanReadiness other) {
        return statuses().equals(other.statuses());
    }

    private List<Check> statuses() {
        return checks.stream()
                .map(check -> new Check(check.step(), check.type(), check.status(), ""))
                .toList();
    }

    /** Describes the checks that are not {@code READY}; empty if there are none. */
    public String describeFindings() {
        return checks.stream()
                .filter(check -> check.status() != Status.READY)
                .map(check -> "Step %s is %s: %s".formatted(check.step(), check.status(), check.detail()))
                .collect(Collectors.joining(" "));
    }
}
