package dev.holdfast.platform.store.operation;

import dev.holdfast.model.id.Revision;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A long-running operation with its finished and pending steps.
 *
 * @param type selects the handler, such as {@code DRAIN}
 * @param locks names that no other unfinished operation may hold
 * @param parent the operation that started this one as one of its steps
 * @param parameters the request parameters, as JSON values
 * @param steps every step follows the steps that it depends on
 * @param outcome a human-readable reason for the result; empty until the operation ends
 * @param version the revision of the last change
 */
public record Operation(
        OperationId id,
        String type,
        OperationSubject subject,
        List<String> locks,
        Optional<OperationId> parent,
        OperationState state,
        Map<String, Object> parameters,
        List<OperationStep> steps,
        String startedBy,
        Instant startedAt,
        Optional<Instant> endedAt,
        Optional<String> outcome,
        Revision version) {

    public Operation {
        locks = List.copyOf(locks);
        parameters = Map.copyOf(parameters);
        steps = List.copyOf(steps);
    }

    /** Returns whether the operation is unfinished and has at least one of the locks. */
    public boolean holdsAny(List<String> names) {
        return !state.isFinal() && !Collections.disjoint(locks, names);
    }

    public Operation with(OperationState newState, List<OperationStep> newSteps) {
        return copy(newState, newSteps, endedAt, outcome, version);
    }

    public Operation ended(OperationState finalState, Instant at, String finalOutcome) {
        return copy(finalState, steps, Optional.of(at), Optional.of(finalOutcome), version);
    }

    /** Returns a copy with other locks and parameters. No other unfinished operation may hold one of the locks. */
    public Operation redefined(List<String> newLocks, Map<String, Object> newParameters) {
        return new Operation(
                id,
                type,
                subject,
                newLocks,
                parent,
                state,
                newParameters,
                steps,
                startedBy,
                startedAt,
                endedAt,
                outcome,
                version);
    }

    public Operation withVersion(Revision newVersion) {
        return copy(state, steps, endedAt, outcome, newVersion);
    }

    private Operation copy(
            OperationState state,
            List<OperationStep> steps,
            Optional<Instant> endedAt,
            Optional<String> outcome,
            Revision version) {
        return new Operation(
                id,
                type,
                subject,
                locks,
                parent,
                state,
                parameters,
                steps,
                startedBy,
                startedAt,
                endedAt,
                outcome,
                version);
    }
}
