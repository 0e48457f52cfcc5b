package dev.holdfast.model.topology;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.hook.SynchronizationHook;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.policy.Pooler;
import dev.holdfast.model.policy.WebhookSettings;
import dev.holdfast.model.publication.Publication;
import dev.holdfast.model.traffic.Route;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The desired state of a cluster. {@code type} selects the kind, and defaults to {@code HTTP}. Omitted fields take their
 * defaults. Nodes that are not listed are removed.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type", defaultImpl = HttpClusterSpec.class)
@JsonSubTypes({
    @JsonSubTypes.Type(value = HttpClusterSpec.class, name = "HTTP"),
    @JsonSubTypes.Type(value = PostgresClusterSpec.class, name = "POSTGRESQL"),
    @JsonSubTypes.Type(value = WebhookClusterSpec.class, name = "WEBHOOK")
})
public sealed interface ClusterSpec permits RoutedClusterSpec, PostgresClusterSpec {

    Duration DEFAULT_DRAIN_TIMEOUT = Duration.ofSeconds(30);

    /** Label names are also valid in Prometheus and Alertmanager. */
    String LABEL_NAME = "[a-z][a-z0-9_]{0,62}";

    String LABEL_NAME_MESSAGE = "must be lower-case letters, digits and underscores, such as \"team\"";
    String LABEL_VALUE = "[A-Za-z0-9._-]{1,63}";
    String LABEL_VALUE_MESSAGE = "must consist of 1 to 63 letters, digits, dots, underscores and hyphens";

    Optional<ClusterId> id();

    Map<String, String> labels();

    Optional<AvailabilityObjective> availability();

    HealthCheck check();

    Duration drainTimeout();

    Optional<Publication> publish();

    List<NodeSpec> nodes();

    /** Returns a copy with this ID and these nodes, both of which a {@link Cluster} stores separately. */
    ClusterSpec withIdAndNodes(Optional<ClusterId> id, List<NodeSpec> nodes);

    /** Returns how the cluster survives the loss of a node. */
    Redundancy redundancy();

    /** Returns the failover policy; empty if the cluster has no primary. */
    Optional<FailoverPolicy> failoverPolicy();

    /** Returns this spec if it is of the given kind. */
    default <T extends ClusterSpec> Optional<T> as(Class<T> kind) {
        return kind.isInstance(this) ? Optional.of(kind.cast(this)) : Optional.empty();
    }

    /** Returns whether one node is the primary, and the others are standbys. */
    default boolean hasPrimary() {
        return redundancy() == Redundancy.ACTIVE_PASSIVE;
    }

    /** Returns whether each node has an agent, which reports its state and executes commands. */
    default boolean hasAgents() {
        return false;
    }

    /** Returns the webhooks that fence and promote nodes; empty if agents do that, or nothing does. */
    default Optional<WebhookSettings> webhooks() {
        return Optional.empty();
    }

    /** Returns whether a standby receives no traffic, because it is unknown whether it can serve reads. */
    default boolean routesToPrimaryOnly() {
        return false;
    }

    /** Returns the HTTP routes; none if clients connect through listeners. */
    default List<Route> routes() {
        return List.of();
    }

    /** Returns the hook that a joining node must pass; empty if its health check is sufficient. */
    default Optional<SynchronizationHook> synchronization() {
        return Optional.empty();
    }

    /** Returns the backup settings; empty unless this is a PostgreSQL cluster with backups. */
    default Optional<BackupSettings> backup() {
        return Optional.empty();
    }

    /** Returns the connection poolers that are paused during a switchover. */
    default List<Pooler> poolers() {
        return List.of();
    }

    /** Returns the server parameters that agents apply; none if the nodes have no agents. */
    default Map<String, String> effectiveParameters() {
        return Map.of();
    }

    /** Returns whether downtime is planned for this time. */
    default boolean isInMaintenanceWindow(Instant time) {
        return availability().stream()
                .flatMap(objective -> objective.maintenanceWindows().stream())
                .anyMatch(window -> window.contains(time));
    }
}
