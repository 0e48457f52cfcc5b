package dev.holdfast.failover.drill;

import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.problem.ProblemType;
import dev.holdfast.failover.drill.decision.DrillPlanner;
import dev.holdfast.failover.drill.decision.DrillReport;
import dev.holdfast.failover.drill.decision.DrillReporter;
import dev.holdfast.failover.drplan.decision.Durations;
import dev.holdfast.failover.drplan.model.DrEvent;
import dev.holdfast.failover.drplan.model.DrPlanId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.platform.store.ResourceQuery;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.operation.OperationId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Stores and reads drill reports. A running drill has no stored report, so its report is built from its operation. */
public final class DrillReports {

    /** For each mode, so that frequent dry runs do not displace the reports of live drills. */
    private static final int RETAINED_PER_PLAN_AND_MODE = 50;

    private static final ProblemType NOT_FOUND = ProblemType.of(404, "drill-not-found", "No such drill");

    private DrillReports() {}

    static void store(StateChange change, DrillReport report) {
        change.record(JournalEntry.of(DrEvent.DRILL_REPORTED, "failover-service", describe(report))
                .with(Map.of(
                        "plan", report.plan().value(),
                        "operation", report.id().toString(),
                        "mode", report.mode().name(),
                        "state", report.state().name(),
                        "rto", report.rto().verdict().name(),
                        "rpo", report.rpo().verdict().name())));
        change.put(DrillReport.TYPE, report.withVersion(Revision.NONE));
        storedOf(change, report.plan()).reversed().stream()
                .filter(other -> other.mode() == report.mode())
                .skip(RETAINED_PER_PLAN_AND_MODE)
                .forEach(old -> change.delete(DrillReport.TYPE, old.key().toArray()));
    }

    static String describe(DrillReport report) {
        return "The %s drill of DR plan %s is %s. RTO: %s. RPO: %s."
                .formatted(
                        report.mode(), report.plan(), report.state(), describe(report.rto()), describe(report.rpo()));
    }

    private static String describe(DrillReport.Measurement measurement) {
        return "%s (measured %s, objective %s)"
                .formatted(
                        measurement.verdict(),
                        measurement.measured().map(Durations::format).orElse("nothing"),
                        Durations.format(measurement.objective()));
    }

    /** Returns the reports of the plan's finished drills, oldest first. */
    static List<DrillReport> storedOf(StateView view, DrPlanId plan) {
        return view.resources(DrillReport.TYPE, ResourceQuery.withPrefix(plan));
    }

    /** Returns the running and the finished drills of one or all plans, newest first. */
    public static List<DrillReport> list(StateView view, Optional<DrPlanId> plan) {
        Stream<DrillReport> running = view.activeOperations().stream()
                .filter(operation -> operation.type().equals(DrillPlanner.TYPE))
                .map(DrillReporter::report)
                .filter(report -> plan.map(report.plan()::equals).orElse(true));
        List<DrillReport> stored = plan.map(id -> storedOf(view, id)).orElseGet(() -> view.resources(DrillReport.TYPE));
        return Stream.concat(running, stored.stream())
                .sorted(Comparator.comparing(DrillReport::startedAt)
                        .thenComparing(report -> report.id().value())
                        .reversed())
                .toList();
    }

    /**
     * Returns the report of a drill.
     *
     * @throws ProblemException with {@code drill-not-found} if the drill does not exist
     */
    public static DrillReport require(StateView view, OperationId id) {
        Optional<DrPlanId> plan = view.operation(id)
                .filter(operation -> operation.type().equals(DrillPlanner.TYPE))
                .map(operation -> new DrPlanId(operation.subject().name()));
        return list(view, plan).stream()
                .filter(report -> report.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new ProblemException(NOT_FOUND, "Drill " + id + " does not exist."));
    }
}
