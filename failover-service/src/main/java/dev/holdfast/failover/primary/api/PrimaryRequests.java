package dev.holdfast.failover.primary.api;

import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.replication.Rejection;
import java.util.Optional;

/** Accepts switchover and restart requests from operation steps for a PostgreSQL cluster. */
@FunctionalInterface
public interface PrimaryRequests {

    /**
     * Submits the request and returns the rejection, if any.
     *
     * @throws dev.holdfast.api.problem.ProblemException with {@code cluster-not-found} if the cluster does not exist,
     *     with {@code no-primary} if it has no primary, or with {@code validation-failed} if the target is not one of
     *     its nodes
     * @throws dev.holdfast.platform.store.StoreException if the store is unavailable or rejects the change
     */
    Optional<Rejection> submit(ClusterId cluster, OperatorRequest request);
}
