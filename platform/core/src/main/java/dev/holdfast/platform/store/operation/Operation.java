package dev.holdfast.platform.store.operation;

import dev.holdfast.model.id.Revision;
import io.soabase.recordbuilder.core.RecordBuilder;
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
@RecordBuilder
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
        Revision version)
        implements OperationBuilder.With {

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
        return with().state(newState).steps(newSteps).build();
    }

    public Operation ended(OperationState finalState, Instant at, String finalOutcome) {
        return with().state(finalState)
                .endedAt(Optional.of(at))
                .outcome(Optional.of(finalOutcome))
                .build();
    }

    /** Returns a copy with other locks and parameters. No other unfinished operation may hold one of the locks. */
    public Operation redefined(List<String> newLocks, Map<String, Object> newParameters) {
        return with().locks(newLocks).parameters(newParameters).build();
    }
}
