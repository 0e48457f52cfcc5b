package dev.holdfast.model.replication;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.id.NodeId;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Pending clones, restarts and parameter changes on a cluster's servers, and their results. They are part of the
 * primary's record, so that commands can be derived from stored state.
 *
 * @param clones the nodes that an operator asked to clone again; each is also in {@code pendingReinit} until it is
 *     cloned
 * @param restarts the latest restart of each node, which is retained after it ends
 * @param rollout the rollout of the declared parameters; empty if none were ever declared
 */
public record MaintenanceTasks(Map<NodeId, Clone> clones, Map<NodeId, Restart> restarts, Optional<Rollout> rollout) {

    public static final MaintenanceTasks NONE = new MaintenanceTasks(Map.of(), Map.of(), Optional.empty());

    public MaintenanceTasks {
        clones = Map.copyOf(clones);
        restarts = Map.copyOf(restarts);
    }

    /**
     * A requested clone.
     *
     * @param since clones made with a lower fencing token do not satisfy the request
     */
    public record Clone(FencingToken since, String by, String reason) {}

    /**
     * A requested restart.
     *
     * @param id identifies the restart; a server is restarted only once for each ID
     * @param until the deadline after which the restart is aborted. Until then, an unavailable primary that is being
     *     restarted does not trigger a failover as long as its agent responds
     * @param detail why the restart was aborted; otherwise empty
     */
    public record Restart(String id, String by, Instant until, State state, String detail) {

        public enum State {
            REQUESTED,
            DONE,
            ABORTED
        }

        public Restart {
            detail = requireNonNullElse(detail, "");
        }

        public static Restart requested(String id, String by, Instant until) {
            return new Restart(id, by, until, State.REQUESTED, "");
        }

        public Restart withFinalState(State newState, String newDetail) {
            return new Restart(id, by, until, newState, newDetail);
        }

        /** Returns whether the restart is still pending. Not named as a getter, because it must not be serialized. */
        public boolean pending() {
            return state == State.REQUESTED;
        }
    }

    /**
     * The rollout of the declared parameters to the servers.
     *
     * @param digest the digest of the declared parameters
     * @param names the names of the declared parameters and of those that an unfinished rollout was to remove
     * @param detail why the rollout was stopped; otherwise empty
     */
    public record Rollout(String digest, Set<String> names, Stage stage, String detail) {

        public enum Stage {
            RUNNING,
            /** Every server has the parameters. Servers that join later also receive them. */
            DONE,
            /** A server could not run with the parameters. The rollout is stopped until others are declared. */
            STOPPED
        }

        public Rollout {
            names = Set.copyOf(names);
            detail = requireNonNullElse(detail, "");
        }

        public Rollout withStage(Stage next, String newDetail) {
            return new Rollout(digest, names, next, newDetail);
        }
    }

    /** Returns the pending restart of the node, if any. */
    public Optional<Restart> pendingRestart(NodeId node) {
        return Optional.ofNullable(restarts.get(node)).filter(Restart::pending);
    }

    public MaintenanceTasks withClone(NodeId node, Clone clone) {
        return new MaintenanceTasks(with(clones, node, clone), restarts, rollout);
    }

    public MaintenanceTasks withoutClone(NodeId node) {
        Map<NodeId, Clone> rest = new HashMap<>(clones);
        rest.remove(node);
        return new MaintenanceTasks(rest, restarts, rollout);
    }

    public MaintenanceTasks withRestart(NodeId node, Restart restart) {
        return new MaintenanceTasks(clones, with(restarts, node, restart), rollout);
    }

    public MaintenanceTasks with(Rollout next) {
        return new MaintenanceTasks(clones, restarts, Optional.of(next));
    }

    private static <V> Map<NodeId, V> with(Map<NodeId, V> map, NodeId node, V value) {
        Map<NodeId, V> copy = new HashMap<>(map);
        copy.put(node, value);
        return copy;
    }
}
