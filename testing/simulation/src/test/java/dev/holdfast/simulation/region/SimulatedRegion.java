package dev.holdfast.simulation.region;

import dev.holdfast.model.deployment.Scaling;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.region.rollout.Replica;
import dev.holdfast.region.scaling.ScalingDecider;
import dev.holdfast.region.scaling.ScalingSituation;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/** One region: its instances start, serve, fail and end as they are told, and their number follows the load. */
final class SimulatedRegion {

    /** Requests a second that each instance is meant for. */
    static final int NODE_RATE = 100;

    /** Instances of a region that serves when everything begins. */
    static final int NODES = 3;

    static final Scaling SCALING =
            new Scaling(2, 20, Optional.of(NODE_RATE), Optional.empty(), Optional.empty(), Duration.ofMinutes(1));

    /** Of an instance, from its making until it is ready. */
    private static final int START_SECONDS = 5;

    final RegionId id;
    final Map<NodeId, Replica> replicas = new HashMap<>();
    final Map<NodeId, Integer> readyIn = new HashMap<>();
    private final ScalingDecider scaler = new ScalingDecider();
    private Instant scaledAt = Instant.EPOCH;
    int nodes;
    int changes;
    /** Seconds since it was lost; 0 while it isn't. */
    int lostFor;

    SimulatedRegion(RegionId id, int nodes) {
        this.id = id;
        this.nodes = nodes;
    }

    void tick() {
        lostFor = lostFor == 0 ? 0 : lostFor + 1;
        List.copyOf(replicas.values()).forEach(replica -> {
            boolean starts = lostFor == 0 && replica.condition() == Replica.Condition.UNREADY;
            if (starts && readyIn.merge(replica.node(), -1, Integer::sum) <= 0) {
                condition(replica, Replica.Condition.READY);
            }
        });
    }

    void condition(Replica replica, Replica.Condition condition) {
        replicas.put(replica.node(), new Replica(replica.node(), replica.release(), condition, replica.since()));
        readyIn.put(replica.node(), START_SECONDS);
    }

    void make(NodeId node, long release, Instant now) {
        replicas.put(node, new Replica(node, release, Replica.Condition.UNREADY, now));
        readyIn.put(node, START_SECONDS);
    }

    void lose() {
        lostFor = 1;
        List.copyOf(replicas.values()).forEach(replica -> condition(replica, Replica.Condition.UNREADY));
    }

    void scale(Instant now, double rate, boolean receives) {
        if (nodes == 0) {
            // It isn't to run anything, whatever the load.
            return;
        }
        int next = scaler.decide(
                        SCALING,
                        new ScalingSituation(
                                now,
                                nodes,
                                ready(),
                                scaledAt,
                                rate,
                                true,
                                1,
                                Duration.ZERO,
                                OptionalDouble.empty(),
                                receives))
                .nodes();
        if (next != nodes) {
            nodes = next;
            scaledAt = now;
            changes++;
        }
    }

    int ready() {
        return Math.toIntExact(
                replicas.values().stream().filter(Replica::isReady).count());
    }
}
