package dev.holdfast.failover.maintenance.decision;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.id.NodeId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * The parameters of a requested operation.
 *
 * @param force whether to proceed even if too few other nodes would serve traffic
 * @param maxUnavailable the maximum number of nodes out of service at a time; set only for a rolling restart
 * @param nodes the nodes to restart; empty for all enabled nodes of the cluster
 * @param timeout for a single-node operation, how long to wait for in-flight requests or for traffic
 * @param restartTimeout how long to wait for a node to restart, and again for it to pass its health checks
 * @param healthyTimeout how long to wait for a restarted node to receive traffic or to replicate
 * @param primary how to restart the primary; set only for restarts in a PostgreSQL cluster
 * @param external whether the caller restarts each PostgreSQL server, and confirms that
 */
@RecordBuilder
public record OperationParameters(
        Optional<String> reason,
        boolean force,
        Optional<Integer> maxUnavailable,
        List<NodeId> nodes,
        Optional<Duration> timeout,
        Optional<Duration> restartTimeout,
        Optional<Duration> healthyTimeout,
        Optional<PrimaryRestart> primary,
        Boolean external) {

    private static final JsonMapper MAPPER = HoldfastJson.tolerantMapper();

    public OperationParameters {
        // Fields absent from stored JSON are passed as null.
        nodes = List.copyOf(requireNonNullElse(nodes, List.of()));
        external = requireNonNullElse(external, false);
    }

    /** Returns the form stored in the operation, which contains only JSON values. */
    public Map<String, Object> asMap() {
        return MAPPER.convertValue(this, new TypeReference<>() {});
    }

    public static OperationParameters of(Map<String, Object> stored) {
        return MAPPER.convertValue(stored, OperationParameters.class);
    }
}
