package dev.holdfast.failover.drill.decision;

import dev.holdfast.failover.drplan.model.DrPlanId;
import dev.holdfast.failover.drplan.model.DrillMode;
import dev.holdfast.model.id.Identity;
import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.store.ResourceType;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.StepState;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * The progress or result of a drill. It is stored when the drill ends, and outlives the operation and the plan.
 *
 * @param id drill ID, which is also the ID of its operation
 * @param plan DR plan ID
 * @param planVersion version of the plan that was drilled
 * @param mode how much of the plan was carried out
 * @param state how the drill ended, regardless of the objectives. {@code ABORTED} means that a safety check stopped a
 *     live drill.
 * @param startedBy user or schedule that started it
 * @param reason reason that was given
 * @param startedAt start time
 * @param endedAt end time. Absent until it has ended.
 * @param outcome human-readable result
 * @param rto recovery time objective and its measurement
 * @param rpo recovery point objective and its measurement
 * @param steps steps of the plan, and the safety checks and rollback of a live drill
 * @param notes what a live drill has left changed
 * @param version revision of the last change to this resource
 */
@RecordBuilder
public record DrillReport(
        OperationId id,
        DrPlanId plan,
        Revision planVersion,
        DrillMode mode,
        State state,
        String startedBy,
        Optional<String> reason,
        Instant startedAt,
        Optional<Instant> endedAt,
        Optional<String> outcome,
        Measurement rto,
        Measurement rpo,
        List<Step> steps,
        List<String> notes,
        Revision version)
        implements DrillReportBuilder.With {

    public static final ResourceType<DrillReport> TYPE = ResourceType.of(
            "drill-report", DrillReport.class, DrillReport::key, DrillReport::version, DrillReport::withVersion);

    /** How a drill ended. Whether it met the objectives is a separate question. */
    public enum State {
        RUNNING,
        SUCCEEDED,
        FAILED,
        /** The preflight check or the guard stopped a live drill, and no other step failed. */
        ABORTED,
        CANCELLED
    }

    /** What the evidence shows about an objective. */
    public enum Verdict {
        MET,
        MISSED,
        /** The drill did not measure all that the objective covers. */
        INCONCLUSIVE
    }

    /**
     * An objective and its measurement.
     *
     * @param objective declared limit
     * @param measured measured value; a lower bound if only a part was measured. Absent if nothing was.
     * @param verdict comparison with the objective. {@code MET} requires that every relevant step was measured.
     * @param detail what was and was not measured
     */
    public record Measurement(Duration objective, Optional<Duration> measured, Verdict verdict, String detail) {

        /** A partial measurement can show that an objective was missed, but never that it was met. */
        static Measurement of(Duration objective, Optional<Duration> measured, boolean complete, String detail) {
            Verdict verdict = measured.map(value -> value.compareTo(objective) > 0
                            ? Verdict.MISSED
                            : complete ? Verdict.MET : Verdict.INCONCLUSIVE)
                    .orElse(Verdict.INCONCLUSIVE);
            // Rounded up, so that the value never appears to meet an objective that it missed.
            Optional<Duration> rounded =
                    measured.map(value -> value.plusNanos(999_999).truncatedTo(ChronoUnit.MILLIS));
            return new Measurement(objective, rounded, verdict, detail);
        }
    }

    /**
     * One step of a drill. The times are those of its last attempt.
     *
     * @param id step ID
     * @param kind action, such as {@code switchover}, or {@code check} if the step was not carried out
     * @param state state of the step
     * @param startedAt start of its last attempt
     * @param endedAt end of its last attempt
     * @param detail human-readable progress or result
     */
    public record Step(
            @Identity String id,
            String kind,
            StepState state,
            Optional<Instant> startedAt,
            Optional<Instant> endedAt,
            String detail) {}

    public DrillReport {
        steps = List.copyOf(steps);
        notes = List.copyOf(notes);
    }

    /** Returns the parts of the key, which sorts the reports of a plan by their start. */
    public List<?> key() {
        return List.of(plan, startedAt.toEpochMilli(), id);
    }
}
