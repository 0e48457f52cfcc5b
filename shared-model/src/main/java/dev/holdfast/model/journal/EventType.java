package dev.holdfast.model.journal;

import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/** The built-in event types. Constants are only ever added, because stored journals refer to them by name. */
public enum EventType implements JournalEventType {
    REGION_DECLARED,
    REGION_DELETED,
    CLUSTER_DECLARED,
    CLUSTER_DELETED,
    NODE_DECLARED,
    NODE_DELETED,
    NODE_ADMIN_STATE_CHANGED,
    NODE_SYNCHRONIZED,
    NODE_BECAME_HEALTHY,
    NODE_BECAME_DEGRADED,
    NODE_BECAME_UNHEALTHY,
    NODE_HEALTH_BECAME_UNKNOWN,
    OBSERVER_BECAME_ISOLATED,
    OBSERVER_REJOINED,
    OBSERVER_LOST,
    OPERATION_STARTED,
    OPERATION_STEP_STARTED,
    OPERATION_STEP_COMPLETED,
    OPERATION_STEP_FAILED,
    OPERATION_WAITING_FOR_OPERATOR,
    OPERATION_CANCEL_REQUESTED,
    OPERATION_SUCCEEDED,
    OPERATION_FAILED,
    OPERATION_CANCELLED,
    /** The first primary of a cluster was created or adopted. */
    CLUSTER_BOOTSTRAPPED,
    PRIMARY_SUSPECTED,
    PRIMARY_SUSPICION_CLEARED,
    /** The agent reports that the primary has exited or is unresponsive. The server is restarted in place. */
    PRIMARY_STOPPED,
    /** The primary is running again on the same node. */
    PRIMARY_RESTARTED,
    /**
     * A new epoch has started. The old primary, or the standbys that it needs to acknowledge writes, are being fenced.
     */
    FAILOVER_STARTED,
    /** No previous primary can acknowledge a write, and a candidate is being promoted. */
    FAILOVER_PROMOTING,
    /** The new epoch has a primary. Endpoints route to it, and the other nodes are being repointed. */
    PRIMARY_CHANGED,
    /** Enough standbys follow the new primary, and a test write is being verified. */
    FAILOVER_VERIFYING,
    /** Health and consistency are verified, and the remaining nodes are recovering. */
    FAILOVER_RECOVERING,
    FAILOVER_COMPLETED,
    FAILOVER_CANCELLED,
    FAILOVER_ABORTED,
    FAILOVER_BLOCKED,
    /** Holdfast decided not to fail over, or rejected an operator's request. */
    FAILOVER_REJECTED,
    FAILOVERS_ACKNOWLEDGED,
    FAILOVER_PAUSED,
    FAILOVER_RESUMED,
    SWITCHOVER_SCHEDULED,
    /** An operator canceled a scheduled switchover. */
    SWITCHOVER_UNSCHEDULED,
    REPLICATION_CHANGED,
    HOLDS_CHANGED,
    NODE_CLONED,
    /** DNS names or Kubernetes Services now point to the cluster's current primary and standbys. */
    ENDPOINTS_PUBLISHED,
    ENDPOINTS_WITHDRAWN,
    /** The published endpoints differ from the desired state, and attempts to update them fail. */
    PUBLICATION_FAILED,
    PUBLICATION_RECOVERED,
    /** An operator requested that a standby be cloned again from the primary. */
    NODE_CLONE_REQUESTED,
    NODE_RESTART_REQUESTED,
    /** A requested PostgreSQL restart completed, and the node has resumed its role. */
    NODE_RESTARTED,
    NODE_RESTART_ABORTED,
    /** The declared PostgreSQL parameters changed and are being applied to one server at a time. */
    PARAMETERS_ROLLOUT_STARTED,
    /** The rollout needs a restart of the primary, or the removal of a setting that overrides a parameter. */
    PARAMETERS_ROLLOUT_WAITING,
    PARAMETERS_ROLLED_OUT,
    /** A server could not run with the declared parameters, so they are not applied to the other servers. */
    PARAMETERS_REJECTED,
    /** An operator reloaded manually edited configuration files on the servers of a cluster. */
    CONFIGURATION_RELOADED,
    /** An agent detected a change to its node that Holdfast did not make and that affects failover. */
    DRIFT_DETECTED,
    /** A promoted node lacks failover slots that the former primary had. */
    REPLICATION_SLOT_LOST,
    /** After drift, the quorum holds every acknowledged write again, or it covers the declared failure domain again. */
    DURABILITY_RESTORED,
    /** The primary acknowledges commits without any standby, or without one outside its failure domain. */
    DURABILITY_DEGRADED,
    /** The failover readiness of a cluster, or the set of its conditions, has changed. */
    READINESS_CHANGED,
    /** A former primary has returned, and its data loss was measured or found to be unmeasurable. */
    DATA_LOSS_MEASURED,
    /**
     * A former primary rejoined without loss of acknowledged writes. The event states the method and any diverged WAL.
     */
    FORMER_PRIMARY_REJOINED,
    /** No declared consistency check failed after a failover or switchover. The event lists the state of each node. */
    CONSISTENCY_CHECKED,
    /** A declared check returned different results on a standby and the primary, or could not be run. */
    CONSISTENCY_CHECK_FAILED,
    /** A failover or switchover hook responded with success. */
    HOOK_CALLED,
    HOOK_FAILED,
    /** A spare now receives traffic because an N+1 cluster had fewer serving nodes than required. */
    SPARE_ACTIVATED,
    SPARE_RELEASED,
    /** The service of a webhook cluster has accepted a released spare or a fenced node again. */
    NODE_REJOINED,
    /** Fewer nodes are serving than required, and no spare is available. */
    SPARES_EXHAUSTED,
    SPARES_SUFFICIENT,
    /** A node of an N+1 cluster counts as unavailable because its requests fail, although it passes its check. */
    NODE_REQUESTS_FAILING,
    /** A node no longer counts as unavailable because of failed requests. */
    NODE_REQUESTS_CLEARED,
    /** Gateways must discard the cached responses of a cluster. */
    CACHE_PURGED,
    /** Traffic to a region, or to a cluster's nodes in a region, was enabled or disabled. */
    ROUTING_CONTROL_CHANGED,
    SAFETY_RULE_DECLARED,
    SAFETY_RULE_DELETED,
    /**
     * No eligible candidate has every acknowledged write, so one streams, or has streamed, the missing WAL from a
     * standby.
     */
    STANDBY_CATCHING_UP,
    HOST_DECLARED,
    HOST_DELETED,
    APPLICATION_DECLARED,
    /** An operator ended the pause that follows the import of a control-plane snapshot. */
    APPLICATION_RESUMED,
    /** The application's instances are terminated. Its cluster remains. */
    APPLICATION_DELETED,
    DEPLOYMENT_STARTED,
    /** A region made progress, or an operator paused, resumed, promoted or aborted the deployment. */
    DEPLOYMENT_CHANGED,
    DEPLOYMENT_SUCCEEDED,
    DEPLOYMENT_FAILED,
    DEPLOYMENT_ABORTED,
    /** A later deployment of the application took over. */
    DEPLOYMENT_SUPERSEDED,
    /** The set of application instances that hosts should run has changed. */
    INSTANCES_CHANGED,
    /** So many nodes are down that the region is considered lost. The impact on other regions was assessed. */
    REGION_FAILED,
    /** A cluster failed in one region, which was turned off for that cluster only. */
    CLUSTER_FAILED_IN_REGION,
    /** A region that failed, entirely or for one cluster, keeps its routing control. The event states why. */
    REGION_FAILOVER_SKIPPED,
    EVACUATION_STARTED,
    /** The evacuation made progress, or an operator paused it, resumed it or requested failback. */
    EVACUATION_CHANGED,
    EVACUATION_ENDED,
    /** Kubernetes discovery added, changed or removed nodes. */
    NODES_DISCOVERED,
    /** The poolers have confirmed their pause, and the switchover stops the primary. */
    POOLERS_PAUSED,
    /** A pooler did not confirm its pause. The switchover continues. */
    POOLER_PAUSE_FAILED,
    /** A restore has blocked failover, and stops all servers. */
    RESTORE_CUTOVER_STARTED,
    /** A restore ended before it replaced any data, and the servers are started again. */
    RESTORE_CUTOVER_CANCELED,
    /** The node with the restored data is the primary. */
    CLUSTER_RESTORED,
    /** Stands for any type that a feature or a newer version declares. Never recorded. */
    UNKNOWN;

    private static final Map<String, EventType> BY_NAME =
            Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(EventType::name, type -> type));

    /** Returns the built-in type with this name, or {@link #UNKNOWN}. */
    public static EventType of(String name) {
        return BY_NAME.getOrDefault(name, UNKNOWN);
    }
}
