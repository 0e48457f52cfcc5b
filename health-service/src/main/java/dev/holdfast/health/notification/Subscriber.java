package dev.holdfast.health.notification;

import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.store.StateChange;
import java.time.Duration;

/** A receiver to which {@link CursorDelivery} delivers changes. One thread at a time calls its methods. */
public interface Subscriber {

    /** Returns the name of the cursor and of the lease, which must be the same on every replica. */
    String name();

    /** Returns the revision after which a new subscriber starts. Runs in the transaction that stores the cursor. */
    Revision register(StateChange change);

    /**
     * Makes at most one attempt to deliver the changes after the cursor, so that the lease is checked between attempts.
     *
     * @throws InterruptedException if the thread is interrupted while it waits for the receiver
     */
    Outcome deliver(Cursor cursor) throws InterruptedException;

    /** Returns whether {@link #deliver} must be called even if the store is unchanged. */
    default boolean needsRefresh() {
        return false;
    }

    /** Discards what this replica knows about the receiver, because another replica takes over. */
    default void release() {}

    /** The stored position of a subscriber. */
    interface Cursor {

        /** Returns the last revision that was processed before this attempt. */
        Revision position();

        /**
         * Stores a later position, and ignores an earlier one.
         *
         * @throws dev.holdfast.platform.store.LeaseLostException if another replica has acquired the lease
         */
        void advance(Revision to);
    }

    /** The result of {@link #deliver}. */
    sealed interface Outcome {}

    /** Nothing was left to deliver when the store was at {@code revision}. */
    record CaughtUp(Revision revision) implements Outcome {}

    /** Changes may be left, and the next attempt follows after {@code delay}. */
    record Pending(Duration delay) implements Outcome {}

    /** The attempt failed, and is repeated with the backoff of the controller. */
    record Failed() implements Outcome {}
}
