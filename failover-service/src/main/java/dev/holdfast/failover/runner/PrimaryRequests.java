package dev.holdfast.failover.runner;

import dev.holdfast.failover.promotion.OperatorRequest;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.topology.ClusterId;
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
