package dev.holdfast.failover.drill.decision;

import dev.holdfast.failover.drill.decision.DrillReport.Measurement;
import dev.holdfast.failover.drill.decision.DrillReport.State;
import dev.holdfast.failover.drplan.decision.PlanRun;
import dev.holdfast.failover.drplan.decision.PromotionStep;
import dev.holdfast.failover.drplan.decision.RunStep;
import dev.holdfast.failover.drplan.model.DrPlanSpec;
import dev.holdfast.failover.drplan.model.DrStep;
import dev.holdfast.failover.drplan.model.DrillMode;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.StepState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Builds the report of a drill from its operation alone. */
public final class DrillReporter {

    private final Operation operation;
    private final PlanRun run;
    private final DrillMode mode;
    private final Map<String, OperationStep> steps;

    /** The steps of the operation that the plan declares, each after its dependencies. */
    private final List<OperationStep> declared;

    private DrillReporter(Operation operation) {
        this.operation = operation;
        this.run = PlanRun.of(operation);
        this.mode = run.drill().orElseThrow();
        this.steps = operation.steps().stream().collect(Collectors.toMap(OperationStep::id, step -> step));
        this.declared = PlanRun.orderedSteps(run.declaration()).stream()
                .map(step -> Objects.requireNonNull(steps.get(step.id())))
                .toList();
    }

    public static DrillReport report(Operation operation) {
        return new DrillReporter(operation).build();
    }

    private DrillReport build() {
        DrPlanSpec.Objectives objectives = run.declaration().objectives();
        return new DrillReport(
                operation.id(),
                run.plan(),
                run.planVersion(),
                mode,
                state(),
                operation.startedBy(),
                run.reason(),
                operation.startedAt(),
                operation.endedAt(),
                operation.outcome(),
                mode == DrillMode.LIVE ? liveRto(objectives.rto()) : scratchRto(objectives.rto()),
                rpo(objectives.rpo()),
                operation.steps().stream()
                        .map(step -> new DrillReport.Step(
                                step.id(), step.kind(), step.state(), step.startedAt(), step.endedAt(), step.detail()))
                        .toList(),
                mode == DrillMode.LIVE ? notes() : List.of(),
                operation.version());
    }

    private State state() {
        List<String> failed = ids(operation.steps(), step -> step.state() == StepState.FAILED);
        boolean aborted = !failed.isEmpty()
                && List.of(DrillPlanner.PREFLIGHT, DrillPlanner.GUARD).containsAll(failed)
                && operation.steps().stream()
                        .allMatch(step ->
                                RunStep.stored(step, GuardStep.UNRECOVERED).isEmpty())
                && operation.steps().stream().allMatch(step -> step.state().isFinal());
        return switch (operation.state()) {
            case RUNNING, WAITING_FOR_OPERATOR, CANCELLING -> State.RUNNING;
            case SUCCEEDED -> State.SUCCEEDED;
            case CANCELLED -> State.CANCELLED;
            case FAILED -> aborted ? State.ABORTED : State.FAILED;
        };
    }

    private static List<String> ids(List<OperationStep> among, Predicate<OperationStep> filter) {
        return among.stream().filter(filter).map(OperationStep::id).toList();
    }

    private static String unmeasured(List<String> ids) {
        return ids.isEmpty() ? "" : " Not measured: " + String.join(", ", ids) + ".";
    }

    private static boolean hadNoEffect(OperationStep step) {
        return RunStep.stored(step, PromotionStep.NO_EFFECT).isPresent();
    }

    private Measurement liveRto(Duration objective) {
        Optional<Instant> start =
                Objects.requireNonNull(steps.get(DrillPlanner.PREFLIGHT)).endedAt();
        Optional<Duration> elapsed = declared.stream()
                .filter(step -> step.attempts() > 0)
                .flatMap(step -> step.endedAt().stream())
                .max(Comparator.naturalOrder())
                .map(end -> Duration.between(start.orElseThrow(), end));
        List<String> missing = ids(declared, step -> step.state() != StepState.SUCCEEDED || hadNoEffect(step));
        boolean survived = Objects.requireNonNull(steps.get(DrillPlanner.GUARD)).state() == StepState.SUCCEEDED;
        return Measurement.of(
                objective,
                elapsed,
                missing.isEmpty() && survived,
                "The time from the start of the first step to the end of the last, including approvals and scratch"
                        + " restores, but not the time to detect a disaster." + unmeasured(missing)
                        + (survived ? "" : " The recovered system has not passed the hold."));
    }

    /** Computes the longest path through the declared dependencies, in which unmeasured steps take no time. */
    private Measurement scratchRto(Duration objective) {
        Map<String, Duration> ends = new HashMap<>();
        List<String> missing = new ArrayList<>();
        boolean restored = false;
        for (OperationStep step : declared) {
            DrStep declaration = run.step(step.id());
            Optional<Duration> restore = storedDuration(step, ScratchRestoreStep.RESTORE_DURATION);
            restored |= restore.isPresent();
            Optional<Duration> duration = restore.or(declaration::delay);
            if (duration.isEmpty()) {
                missing.add(step.id());
            }
            Duration start = run.declaration().dependenciesOf(declaration).stream()
                    .map(id -> ends.getOrDefault(id, Duration.ZERO))
                    .max(Comparator.naturalOrder())
                    .orElse(Duration.ZERO);
            ends.put(step.id(), start.plus(duration.orElse(Duration.ZERO)));
        }
        return restored
                ? Measurement.of(
                        objective,
                        ends.values().stream().max(Comparator.naturalOrder()),
                        missing.isEmpty(),
                        "The time that the plan's waits and restores would take in their declared order. Each restore"
                                + " was timed in a scratch instance, until its database accepted connections."
                                + unmeasured(missing))
                : Measurement.of(
                        objective,
                        Optional.empty(),
                        false,
                        "No scratch restore has succeeded, and only a live drill carries out other steps.");
    }

    private Measurement rpo(Duration objective) {
        List<OperationStep> dataSteps = declared.stream()
                .filter(step -> run.step(step.id()).promotion().isPresent()
                        || run.step(step.id()).restore().isPresent())
                .toList();
        List<String> missing = ids(dataSteps, step -> dataLoss(step).isEmpty());
        return Measurement.of(
                objective,
                dataSteps.stream().flatMap(step -> dataLoss(step).stream()).max(Comparator.naturalOrder()),
                missing.isEmpty(),
                dataSteps.isEmpty()
                        ? "The plan has no switchover, failover or restore."
                        : "The largest loss of any step: none for a promotion that was proven lossless, and the age of"
                                + " the recovered WAL for a restore." + unmeasured(missing));
    }

    private static Optional<Duration> dataLoss(OperationStep step) {
        return RunStep.stored(step, PromotionStep.LOSSLESS)
                .filter(Boolean::parseBoolean)
                .map(_ -> Duration.ZERO)
                .or(() -> storedDuration(step, ScratchRestoreStep.DATA_LOSS));
    }

    private static Optional<Duration> storedDuration(OperationStep step, String key) {
        return RunStep.stored(step, key).map(Duration::parse);
    }

    private List<String> notes() {
        List<String> notes = new ArrayList<>();
        for (OperationStep step : declared) {
            DrStep declaration = run.step(step.id());
            OperationStep undo = steps.get(DrillPlanner.UNDO_PREFIX + step.id());
            if (step.attempts() == 0) {
                continue;
            }
            declaration
                    .promotion()
                    .flatMap(promotion -> promotionNote(step, promotion))
                    .ifPresent(notes::add);
            if (declaration
                    .evacuation()
                    .filter(evacuation -> evacuation.movePrimaries().orElse(true))
                    .isPresent()) {
                notes.add("If step " + step.id() + " moved primaries to another region, they stay there.");
            }
            if (declaration.http().isPresent()) {
                notes.add("The HTTP call of step " + step.id() + " is not undone.");
            }
            if (undo != null
                    && operation.state().isFinal()
                    && (undo.state() == StepState.FAILED || !undo.state().isFinal())) {
                notes.add("Step " + step.id() + " was not undone; undo it by hand.");
            }
        }
        return notes;
    }

    private static Optional<String> promotionNote(OperationStep step, DrStep.Promotion promotion) {
        if (RunStep.stored(step, PromotionStep.LOSSLESS).isPresent()) {
            return Optional.of("Step %s moved the primary of cluster %s. The drill does not move it back."
                    .formatted(step.id(), promotion.cluster()));
        }
        return step.state().isFinal() && !hadNoEffect(step)
                ? Optional.of("Step %s did not complete. Check which node is the primary of cluster %s."
                        .formatted(step.id(), promotion.cluster()))
                : Optional.empty();
    }
}
