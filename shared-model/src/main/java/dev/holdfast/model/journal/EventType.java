package dev.holdfast.model.journal;

/** What a journal event states, as a fact. Constants are only ever added: stored journals name them. */
public enum EventType {
    REGION_DECLARED,
    REGION_DELETED,
    CLUSTER_DECLARED,
    CLUSTER_DELETED,
    NODE_DECLARED,
    NODE_DELETED,
    NODE_ADMIN_STATE_CHANGED,
    NODE_SYNCHRONISED,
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
    OPERATION_WAITS_FOR_OPERATOR,
    OPERATION_CANCEL_REQUESTED,
    OPERATION_SUCCEEDED,
    OPERATION_FAILED,
    OPERATION_CANCELLED,
    /** A cluster has got its first primary. */
    PRIMARY_APPOINTED,
    PRIMARY_SUSPECTED,
    PRIMARY_TRUSTED,
    /** The primary's server has exited, or doesn't answer, by its agent's word; it is started in its place. */
    PRIMARY_STOPPED,
    /** It runs again, in its place. */
    PRIMARY_RESTARTED,
    /** A new epoch begins: the old primary, or what it needs to acknowledge writes, is being fenced. */
    FAILOVER_STARTED,
    /** No older primary can acknowledge a write, and a candidate is being promoted. */
    FAILOVER_PROMOTING,
    /** There is a primary of the new epoch; endpoints lead to it, and the others are being told to follow it. */
    PRIMARY_CHANGED,
    /** Enough standbys follow; it is being verified that writes are acknowledged and can be read back. */
    FAILOVER_VERIFYING,
    /** Health and consistency are verified; the remaining nodes recover. */
    FAILOVER_RECOVERING,
    FAILOVER_COMPLETED,
    FAILOVER_CANCELLED,
    FAILOVER_GIVEN_UP,
    FAILOVER_BLOCKED,
    /** It was decided not to act, or not to do what an operator asked for. */
    FAILOVER_REFUSED,
    FAILOVERS_ACKNOWLEDGED,
    FAILOVER_PAUSED,
    FAILOVER_RESUMED,
    SWITCHOVER_SCHEDULED,
    /** An operator has taken a scheduled switchover back. */
    SWITCHOVER_UNSCHEDULED,
    REPLICATION_CHANGED,
    NODE_CLONED,
    /** Names or Services outside of the gateways lead to a cluster's primary and standbys as they are now. */
    ENDPOINTS_PUBLISHED,
    ENDPOINTS_WITHDRAWN,
    /** What is published is not what it should be, and tries to change that fail. */
    PUBLICATION_FAILED,
    PUBLICATION_RECOVERED,
    /** An operator wants a standby's data replaced by a clone of the primary's. */
    NODE_CLONE_ORDERED,
    NODE_RESTART_ORDERED,
    /** PostgreSQL of a node has been restarted for an order, and plays its part again. */
    NODE_RESTARTED,
    NODE_RESTART_GIVEN_UP,
    /** Other parameters of PostgreSQL are declared: the servers get them one after the other. */
    PARAMETERS_ROLLOUT_STARTED,
    PARAMETERS_ROLLED_OUT,
    /** A server could not be run with the declared parameters, and no other gets them. */
    PARAMETERS_REFUSED,
    /** An operator has the servers of a cluster read files anew that were edited by hand. */
    FILES_RELOADED,
    /** An agent detected a change to its node that Holdfast did not make and that affects failover. */
    DRIFT_DETECTED,
    /** Drift that weakened durability has ended, and the synchronous quorum holds every acknowledged write again. */
    DURABILITY_RESTORED,
    /** The primary acknowledges commits without a standby, on request or by {@code onStandbyLoss: DEGRADE}. */
    DURABILITY_DEGRADED,
    /** The failover readiness of a cluster, or the set of its conditions, has changed. */
    READINESS_CHANGED,
    /** A former primary is back, and what its successor lacks of its writes is known, or never will be. */
    LOSS_DETERMINED,
    /** A former primary is back whose successor has every acknowledged write: how, and what else it had. */
    FORMER_PRIMARY_REJOINED,
    /** After a failover or switchover: how each node is, and that no declared check has shown anything wrong. */
    CONSISTENCY_CHECKED,
    /** A declared check returned something else on a standby than on the primary, or could not be run. */
    CONSISTENCY_CHECK_FAILED,
    /** A hook of a failover or switchover was called, and answered with success. */
    HOOK_CALLED,
    HOOK_FAILED,
    /** Fewer nodes of an N+1 cluster take traffic than are required, and a spare does from now on. */
    SPARE_ACTIVATED,
    SPARE_RELEASED,
    /** The service of a cluster with webhooks has taken back a spare that was released, or a node that was fenced. */
    NODE_REJOINED,
    /** Fewer nodes take traffic than are required, and no spare is left that could. */
    SPARES_EXHAUSTED,
    SPARES_SUFFICIENT,
    /** For a drill, gateways delay or answer a share of a cluster's requests for a time. */
    FAULT_INJECTED,
    /** An operator has ended it before its time. */
    FAULT_ENDED,
    /** Gateways are to forget the answers that they keep for a cluster. */
    CACHE_PURGED,
    /** Traffic goes to a region, or to a cluster's nodes there, again or no more. */
    ROUTING_CONTROL_CHANGED,
    SAFETY_RULE_DECLARED,
    SAFETY_RULE_DELETED,
    /** Nobody who may be promoted has every acknowledged write: one of them gets it from a standby that has, or has got it. */
    STANDBY_CATCHES_UP,
    HOST_DECLARED,
    HOST_DELETED,
    APPLICATION_DECLARED,
    /** Its instances end; its cluster stays. */
    APPLICATION_DELETED,
    DEPLOYMENT_STARTED,
    /** A region has come further, or an operator has paused, resumed, promoted or aborted it. */
    DEPLOYMENT_CHANGED,
    DEPLOYMENT_SUCCEEDED,
    DEPLOYMENT_FAILED,
    DEPLOYMENT_ABORTED,
    /** Hosts are to run other instances of an application than before. */
    INSTANCES_CHANGED,
    /** So much of a region is down that it is taken for lost; what that means for the others was assessed. */
    REGION_FAILED,
    /** It has failed, and gets traffic all the same: why nothing was done. */
    REGION_KEPT,
    EVACUATION_STARTED,
    /** It has come further, or an operator has paused or resumed it, or wants the region back. */
    EVACUATION_CHANGED,
    EVACUATION_ENDED,
    /** Nodes have come, changed or gone because Kubernetes says so. */
    NODES_DISCOVERED,
    /** Read where a newer version has journaled what this one doesn't know yet; never recorded. Its evidence has the type. */
    UNKNOWN
}
