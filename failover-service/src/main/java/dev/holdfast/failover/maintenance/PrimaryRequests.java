package dev.holdfast.failover.maintenance;

import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.replication.Rejection;
import java.util.Optional;

/** Accepts switchover and restart requests from operation steps for a PostgreSQL cluster. */
@FunctionalInterface
public interface PrimaryRequests {

    /**
     * Submits the request and returns the rejection, if any. Propagates store exceptions, and throws a
     * {@code ProblemException} if the cluster does not exist.
     */
    Optional<Rejection> submit(ClusterId cluster, OperatorRequest request);
}
