package dev.holdfast.platform.operation;

import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationState;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.StepState;
import io.github.resilience4j.core.IntervalFunction;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Advances an operation as far as its inputs allow. Pure: deciding again on the result with the same inputs changes
 * nothing. Each pass over the steps takes linear time, because a rolling restart can have 40,000 of them.
 *
 * @param <A> the action type
 */
public final class OperationDecider<A> {

    private static final Duration MAX_RETRY_DELAY = Duration.ofHours(1);

    /**
     * The inputs of a decision, apart from those of the rules. Times are by the store's clock.
     *
     * @param observedSince since when this replica has observed the operation continuously
     * @param resumeGrace the minimum time that a running step gets after that, so that an outage does not fail it
     * @param operations finds child operations in the same snapshot
     * @param actor the service's name in the journal
     */
    public record Input(
            Operation operation,
            Instant now,
            Instant observedSince,
            Duration resumeGrace,
            Function<OperationId, Optional<Operation>> operations,
            String actor) {}

    private final Input input;
    private final StepGraph graph;
    private final OperationRules<A> rules;
    private final List<JournalEntry> journal = new ArrayList<>();
    private final List<OperationStep> endedAttempts = new ArrayList<>();
    private final Map<OperationId, OperationDefinition> childrenToStart = new LinkedHashMap<>();
    private final List<OperationId> childrenToCancel = new ArrayList<>();

    /** Starting or skipping a step is implied by the event that caused it, so it is journaled only if there is none. */
    private Optional<JournalEntry> impliedEntry = Optional.empty();

    private OperationDecider(Input input, Function<StepGraph, OperationRules<A>> rules) {
        this.input = input;
        this.graph = new StepGraph(input.operation());
        this.rules = rules.apply(graph);
    }

    /** Returns the decision. A finished operation is unchanged and has no actions. */
    public static <A> OperationDecision<A> decide(Input input, Function<StepGraph, OperationRules<A>> rules) {
        return input.operation().state().isFinal()
                ? new OperationDecision<>(
                        input.now(), input.operation(), List.of(), List.of(), List.of(), Map.of(), List.of())
                : new OperationDecider<>(input, rules).decide();
    }

    private OperationDecision<A> decide() {
        boolean changed = true;
        while (changed) {
            changed = advanceSteps() || (graph.isStopping() && addCompensations());
        }
        Operation operation = input.operation().with(graph.state(), graph.steps());
        if (operation.state().isFinal()) {
            operation = operation.ended(operation.state(), input.now(), outcome(operation));
        }
        if (operation.state() != input.operation().state() && operation.state() != OperationState.RUNNING) {
            journal.add(OperationJournal.stateChanged(operation, input.actor()));
        }
        if (journal.isEmpty()) {
            impliedEntry.ifPresent(journal::add);
        }
        List<A> actions = graph.running().stream()
                .flatMap(step -> rules.handler(step).action().stream())
                .toList();
        return new OperationDecision<>(
                input.now(), operation, journal, endedAttempts, actions, childrenToStart, childrenToCancel);
    }

    private boolean advanceSteps() {
        // Only the requests of the last pass, which changes nothing, are current.
        childrenToStart.clear();
        childrenToCancel.clear();
        boolean changed = false;
        for (OperationStep step : graph.steps()) {
            if (step.state() == StepState.PENDING && graph.dependenciesFinished(step)) {
                changed |= advancePending(step, rules.handler(step));
            }
            OperationStep current = graph.step(step.id()).orElseThrow();
            if (current.state() == StepState.RUNNING) {
                changed |= advanceRunning(current, rules.handler(current));
            }
        }
        return changed;
    }

    private boolean advancePending(OperationStep step, StepHandler<A> handler) {
        Optional<StepResult> skipped = handler.skipReason()
                .map(reason -> new StepResult(StepState.SKIPPED, reason))
                .or(() -> skipIfStopping(step, handler));
        if (skipped.isPresent()) {
            end(step, handler, skipped.get());
            return true;
        }
        if (isBackingOff(step, handler) || !handler.canStart()) {
            return false;
        }
        run(step, handler);
        return true;
    }

    private boolean isBackingOff(OperationStep step, StepHandler<A> handler) {
        return step.endedAt()
                .map(failedAt -> failedAt.plusMillis(
                        IntervalFunction.ofExponentialBackoff(handler.retryDelay(), 2, MAX_RETRY_DELAY)
                                .apply(step.attempts())))
                .filter(input.now()::isBefore)
                .isPresent();
    }

    private boolean advanceRunning(OperationStep step, StepHandler<A> handler) {
        OperationStep checkpointed = step.withMergedParameters(handler.checkpoint());
        if (!checkpointed.equals(step)) {
            run(checkpointed, handler);
            return true;
        }
        Optional<StepResult> result = handler.child().isPresent()
                ? evaluateChild(step, handler)
                : handler.evaluate()
                        .or(() -> handler.requiresApproval() ? skipIfStopping(step, handler) : Optional.empty())
                        .or(() -> failIfOverdue(step, handler, handler.timeout()));
        if (result.isPresent()) {
            end(step, handler, result.get());
        } else if (step.awaitingApproval() != handler.requiresApproval()) {
            run(step, handler);
        } else {
            Optional<String> progress = handler.progress().filter(detail -> !detail.equals(step.detail()));
            progress.ifPresent(detail -> run(step, handler, detail));
            return progress.isPresent();
        }
        return true;
    }

    private Optional<StepResult> evaluateChild(OperationStep step, StepHandler<A> handler) {
        OperationId id = graph.childId(step);
        Optional<StepResult> interruption =
                skipIfStopping(step, handler).or(() -> failIfOverdue(step, handler, handler.timeout()));
        Operation child = input.operations().apply(id).orElse(null);
        if (child == null) {
            return interruption.or(() -> planChild(id, handler));
        }
        if (!child.state().isFinal()) {
            if (interruption.isPresent() && child.state() != OperationState.CANCELLING) {
                childrenToCancel.add(id);
            }
            // The child gets as long again to stop, so that it does not overlap a retry or a compensation.
            return failIfOverdue(step, handler, handler.timeout().multipliedBy(2));
        }
        if (child.state() == OperationState.CANCELLED && interruption.isPresent()) {
            return interruption;
        }
        return Optional.of(new StepResult(
                child.state() == OperationState.SUCCEEDED ? StepState.SUCCEEDED : StepState.FAILED,
                "Operation %s is %s. %s"
                        .formatted(id, child.state(), child.outcome().orElse(""))));
    }

    private Optional<StepResult> planChild(OperationId id, StepHandler<A> handler) {
        try {
            childrenToStart.put(id, handler.child().orElseThrow().get());
            return Optional.empty();
        } catch (ProblemException rejected) {
            return Optional.of(new StepResult(StepState.FAILED, rejected.detail()));
        }
    }

    private Optional<StepResult> skipIfStopping(OperationStep step, StepHandler<A> handler) {
        return graph.isStopping() && !step.compensation() && !handler.isNeededWhenStopping()
                ? Optional.of(new StepResult(
                        StepState.SKIPPED, "Skipped because the operation is stopping: no further steps are started."))
                : Optional.empty();
    }

    private Optional<StepResult> failIfOverdue(OperationStep step, StepHandler<A> handler, Duration timeout) {
        Duration grace = timeout.compareTo(input.resumeGrace()) < 0 ? timeout : input.resumeGrace();
        boolean inTime = input.now().isBefore(step.startedAt().orElseThrow().plus(timeout))
                || input.now().isBefore(input.observedSince().plus(grace));
        return inTime ? Optional.empty() : Optional.of(handler.onTimeout());
    }

    private void run(OperationStep step, StepHandler<A> handler) {
        run(step, handler, handler.runningDetail());
    }

    private void run(OperationStep step, StepHandler<A> handler, String detail) {
        OperationStep running = step.running(input.now(), handler.requiresApproval(), detail);
        graph.put(running);
        impliedEntry = impliedEntry.or(() -> Optional.of(entry(running, Map.of())));
    }

    private void end(OperationStep step, StepHandler<A> handler, StepResult result) {
        boolean retry = result.state() == StepState.FAILED
                && result.retryable()
                && step.attempts() < handler.maxAttempts()
                && skipIfStopping(step, handler).isEmpty();
        OperationStep ended = step.ended(result.state(), input.now(), result.detail());
        endedAttempts.add(ended);
        if (retry) {
            ended = step.ended(
                    StepState.PENDING,
                    input.now(),
                    "Attempt %d of %d failed and will be retried: %s"
                            .formatted(step.attempts(), handler.maxAttempts(), result.detail()));
        }
        graph.put(ended);
        if (result.state() != StepState.SKIPPED) {
            journal.add(entry(ended, result.evidence()));
        } else if (impliedEntry.isEmpty()) {
            impliedEntry = Optional.of(entry(ended, result.evidence()));
        }
    }

    /** Undoes steps in reverse dependency order: a step waits until everything that depends on it has been undone. */
    private boolean addCompensations() {
        Set<String> blocked = new HashSet<>();
        boolean added = false;
        for (OperationStep step : graph.steps().reversed()) {
            boolean settled = step.state().isFinal() && !blocked.contains(step.id());
            Optional<OperationStep> undo = settled && step.attempts() > 0 && !step.compensation()
                    ? rules.handler(step)
                            .compensation()
                            .filter(next -> graph.step(next.id()).isEmpty())
                    : Optional.empty();
            if (undo.isPresent()) {
                graph.put(undo.get().compensating(step));
                impliedEntry = impliedEntry.or(
                        () -> Optional.of(OperationJournal.compensating(input.operation(), step, input.actor())));
                added = true;
            }
            if (!settled || undo.isPresent()) {
                blocked.addAll(step.dependsOn());
            }
        }
        return added;
    }

    private JournalEntry entry(OperationStep step, Map<String, Object> evidence) {
        return OperationJournal.stepChanged(input.operation(), step, evidence, input.actor());
    }

    private String outcome(Operation ended) {
        if (ended.state() == OperationState.SUCCEEDED) {
            return rules.describeSuccess();
        }
        String cause = ended.state() == OperationState.CANCELLED
                ? "Canceled on request."
                : ended.steps().stream()
                        .filter(step -> step.state() == StepState.FAILED)
                        .map(step -> "Step %s failed: %s"
                                .formatted(
                                        step.node()
                                                .map(node -> step.kind() + " of " + node)
                                                .orElse(step.id()),
                                        step.detail()))
                        .collect(Collectors.joining(" "));
        String subject = rules.describeSubject();
        // The detail of a step can be an error message without a final period.
        return (cause + (cause.isEmpty() || cause.endsWith(".") || subject.isEmpty() ? " " : ". ") + subject).strip();
    }
}
