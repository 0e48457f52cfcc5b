package dev.holdfast.failover.maintenance.decision;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.platform.store.operation.OperationStep;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The kinds of operation steps. Stored operations refer to these by name, so constants may only be added. */
public enum StepKind {
    /** Waits until enough other nodes serve traffic. */
    AWAIT_PEERS("until enough other nodes serve traffic"),
    /** Stops new requests to the node. */
    DRAIN("until the node is set to DRAINING"),
    /** Waits until every gateway has applied the drain and has no in-flight requests to the node. */
    AWAIT_IDLE("until no gateway has in-flight requests to the node"),
    /** Takes the drained node out of service. */
    MAINTENANCE("until the node is in maintenance"),
    /** Restarts the node through the cluster's restart hook or an operator. */
    RESTART("until the node has been restarted"),
    /** Checks the node until it has passed enough health checks since the restart. */
    AWAIT_HEALTHY("until the restarted node passes its health checks"),
    /** Returns the node to service. */
    ENABLE("until the node is enabled"),
    /** Waits until the node is synchronized and healthy. */
    AWAIT_TRAFFIC("until the node receives traffic"),
    /** Takes a restarted node that receives no traffic out of service again. */
    WITHDRAW("until the node is in maintenance again"),
    /** Waits until the node's PostgreSQL server can be stopped safely. */
    AWAIT_STANDBYS("until the server can be stopped safely"),
    /** Switches over to another node. */
    SWITCH_OVER("until another node is the primary"),
    /** Restarts PostgreSQL through the node's agent. */
    RESTART_SERVER("until the server has been restarted"),
    /** Waits until the caller confirms that it has restarted PostgreSQL. */
    EXTERNAL_RESTART("until the restart of the server is confirmed"),
    /** Waits until the node replicates again and the desired synchronous quorum is guaranteed. */
    AWAIT_REPLICATION("until the node replicates and the desired synchronous quorum is guaranteed");

    private final String waitDescription;
    private final String externalName;

    StepKind(String waitDescription) {
        this.waitDescription = waitDescription;
        this.externalName = name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the name used in {@link OperationStep#kind()}, such as {@code await-idle}. */
    public String externalName() {
        return externalName;
    }

    /** Returns the ID of the node's step of this kind, such as {@code drain/node-1}. */
    public String stepId(NodeId node) {
        return externalName + "/" + node;
    }

    OperationStep step(NodeId node, List<String> dependsOn) {
        return OperationStep.pending(stepId(node), externalName, Optional.of(node), Map.of(), dependsOn);
    }

    /** Returns the steps of one node, each of which depends on the one before it. */
    static List<OperationStep> sequence(NodeId node, List<StepKind> kinds) {
        List<OperationStep> steps = new ArrayList<>();
        for (StepKind kind : kinds) {
            steps.add(kind.step(
                    node, steps.isEmpty() ? List.of() : List.of(steps.getLast().id())));
        }
        return steps;
    }

    /** Returns whether the step only waits until its node may be modified. */
    static boolean isFirstStepOfNode(OperationStep step) {
        return step.kind().equals(AWAIT_PEERS.externalName) || step.kind().equals(AWAIT_STANDBYS.externalName);
    }

    /** Describes what the step waits for, for use in messages. */
    public String waitDescription() {
        return waitDescription;
    }

    /**
     * Returns the kind of the step.
     *
     * @throws IllegalArgumentException if the kind is unknown, because a newer version created the operation
     */
    public static StepKind of(OperationStep step) {
        return Arrays.stream(values())
                .filter(kind -> kind.externalName.equals(step.kind()))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException("step kind " + step.kind() + " is not supported by this version"));
    }
}
