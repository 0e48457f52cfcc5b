package dev.holdfast.failover.operation;

import dev.holdfast.model.operation.Operation;
import dev.holdfast.model.state.ClusterState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * All inputs of a decision on an operation.
 *
 * @param now the time by the store's clock
 * @param observedSince since when this reconciler has observed the operation continuously, by the store's clock
 * @param cluster empty if the cluster has been deleted
 * @param gateways the addresses of all gateways
 */
public record OperationSnapshot(
        Instant now,
        Instant observedSince,
        Trigger trigger,
        Operation operation,
        Optional<ClusterState.ClusterSnapshot> cluster,
        List<String> gateways,
        OperationObservations observations,
        OperationTimeouts timeouts) {

    public OperationSnapshot {
        gateways = List.copyOf(gateways);
    }

    OperationSnapshot with(Operation next) {
        return new OperationSnapshot(now, observedSince, trigger, next, cluster, gateways, observations, timeouts);
    }
}
