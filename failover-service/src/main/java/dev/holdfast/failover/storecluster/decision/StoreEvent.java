package dev.holdfast.failover.storecluster.decision;

import java.time.Instant;

/**
 * A decision about the store cluster.
 *
 * @param at time of the decision. Strictly increasing, even if the clocks of the replicas differ.
 * @param type event type, as in the journal of other clusters
 * @param actor token or service that caused the event
 * @param message human-readable description
 */
public record StoreEvent(Instant at, String type, String actor, String message) {}
