package dev.holdfast.failover.storecluster.decision;

import java.time.Instant;

/**
 * A decision about the store cluster.
 *
 * @param at when it was made; strictly increasing, even if the clocks of the replicas differ
 * @param type the name of the event type that another cluster would have in the journal
 * @param actor the name of the token or service that caused it
 */
public record StoreEvent(Instant at, String type, String actor, String message) {}
