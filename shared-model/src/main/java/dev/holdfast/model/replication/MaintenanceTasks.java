package dev.holdfast.model.replication;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.id.Identity;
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
 * @param clones pending reinitializations, by node ID
 * @param restarts latest restart of each node, by node ID, including those that have ended
 * @param rollout progress of applying the declared parameters, if any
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
     * @param since fencing token of the request. Earlier clones do not satisfy it.
     * @param by user who requested the clone
     * @param reason reason given
     */
    public record Clone(@Identity FencingToken since, String by, String reason) {}

    /**
     * A requested restart.
     *
     * @param id restart ID. A server restarts at most once per ID.
     * @param by user or service that requested the restart
     * @param until deadline after which the restart is aborted. Until then, a restarting primary triggers no failover
     *     as long as its agent responds.
     * @param state {@code REQUESTED} while the restart is pending, then {@code DONE} or {@code ABORTED}
     * @param detail reason that the restart was aborted. Otherwise empty.
     */
    public record Restart(@Identity String id, String by, Instant until, State state, String detail) {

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
     * @param digest digest of the declared parameters
     * @param names parameters being set or removed
     * @param stage progress. {@code STOPPED} means that a server rejected the parameters.
     * @param detail reason that the rollout stopped, or the restart or override that it last waited for. Otherwise empty.
     * @param appliedOn nodes on which the parameters were in effect when the rollout completed
     * @param switchovers number of switchovers that the rollout has started
     */
    public record Rollout(
            @Identity String digest,
            Set<String> names,
            Stage stage,
            String detail,
            Set<NodeId> appliedOn,
            Integer switchovers) {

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
            appliedOn = Set.copyOf(requireNonNullElse(appliedOn, Set.of()));
            switchovers = requireNonNullElse(switchovers, 0);
        }

        public Rollout(String digest, Set<String> names, Stage stage, String detail) {
            this(digest, names, stage, detail, Set.of(), 0);
        }

        public Rollout withStage(Stage next, String newDetail) {
            return new Rollout(digest, names, next, newDetail, appliedOn, switchovers);
        }

        public Rollout withAnotherSwitchover() {
            return new Rollout(digest, names, stage, detail, appliedOn, switchovers + 1);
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
