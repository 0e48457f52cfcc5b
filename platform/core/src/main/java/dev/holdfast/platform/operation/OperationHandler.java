package dev.holdfast.platform.operation;

import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.operation.Operation;
import java.time.Instant;

/**
 * Connects one operation to its rules and effects while this replica owns it. It may keep the results of actions in
 * memory, but another replica resumes with a new handler and only the stored state.
 *
 * @param <A> the action type
 */
public interface OperationHandler<A> {

    /** Returns the rules for one decision. Runs inside a store transaction, so it must not block or have effects. */
    OperationRules<A> observe(StateView view, StepGraph graph);

    /**
     * Starts the action without blocking, after the decision has been committed.
     *
     * @param now the time of the decision, by the store's clock
     */
    void start(A action, Instant now);

    /**
     * Stores the results of the operation in the transaction that ends it, also if it is aborted. Must not block or
     * have other effects.
     */
    default void onEnd(StateChange change, Operation ended) {}
}
