package dev.holdfast.failover.maintenance.decision;

import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The inputs of the rules for node operations.
 *
 * @param now the time by the store's clock
 * @param cluster empty if the cluster has been deleted
 * @param gateways the addresses of all gateways
 */
public record OperationSnapshot(
        Instant now,
        Optional<ClusterSnapshot> cluster,
        List<String> gateways,
        OperationObservations observations,
        OperationTimeouts timeouts) {

    public OperationSnapshot {
        gateways = List.copyOf(gateways);
    }
}
