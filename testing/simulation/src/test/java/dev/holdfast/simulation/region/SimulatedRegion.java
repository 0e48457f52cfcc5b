package dev.holdfast.simulation.region;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.region.deployment.decision.ReleaseEvidence;
import dev.holdfast.region.deployment.decision.Replica;
import dev.holdfast.region.deployment.decision.ScalingDecider;
import dev.holdfast.region.deployment.decision.ScalingInputs;
import dev.holdfast.region.model.deployment.Scaling;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/** A simulated region whose instances start, serve, fail and terminate on demand, and are autoscaled. */
final class SimulatedRegion {

    /** The target requests per second of each instance. */
    static final int NODE_RATE = 100;

    /** The initial number of instances in a serving region. */
    static final int NODES = 3;

    static final Scaling SCALING =
            new Scaling(2, 20, Optional.of(NODE_RATE), Optional.empty(), Optional.empty(), Duration.ofMinutes(1));

    /** The time from the creation of an instance until it is ready. */
    private static final int START_SECONDS = 5;

    final RegionId id;
    final Map<NodeId, Replica> replicas = new HashMap<>();
    final Map<NodeId, Integer> readyIn = new HashMap<>();
    private final ScalingDecider scaler = new ScalingDecider();
    private Instant scaledAt = Instant.EPOCH;
    int nodes;
    int scalingChanges;
    /** Seconds since the region failed; 0 while it is healthy. */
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
                setCondition(replica, Replica.Condition.READY);
            }
        });
    }

    void setCondition(Replica replica, Replica.Condition condition) {
        replicas.put(
                replica.node(),
                new Replica(replica.node(), replica.release(), condition, replica.hasWeight(), replica.since()));
        readyIn.put(replica.node(), START_SECONDS);
    }

    void createInstance(NodeId node, long release, Instant now) {
        replicas.put(node, new Replica(node, release, Replica.Condition.UNREADY, false, now));
        readyIn.put(node, START_SECONDS);
    }

    void setWeights(Map<NodeId, Integer> weights) {
        replicas.replaceAll((node, replica) -> new Replica(
                node, replica.release(), replica.condition(), weights.getOrDefault(node, 0) > 0, replica.since()));
    }

    /** Reports no requests, and no restarts of any instance. */
    ReleaseEvidence evidence() {
        ReleaseEvidence none = ReleaseEvidence.NONE;
        return new ReleaseEvidence(none.current(), none.previous(), none.history(), true, replicas.keySet());
    }

    void fail() {
        lostFor = 1;
        List.copyOf(replicas.values()).forEach(replica -> setCondition(replica, Replica.Condition.UNREADY));
    }

    void scale(Instant now, double rate, boolean receivesTraffic) {
        if (nodes == 0) {
            // The region is configured to run no instances, regardless of load.
            return;
        }
        int next = scaler.decide(
                        SCALING,
                        new ScalingInputs(
                                now,
                                nodes,
                                readyCount(),
                                scaledAt,
                                rate,
                                true,
                                1,
                                Duration.ZERO,
                                OptionalDouble.empty(),
                                receivesTraffic))
                .nodes();
        if (next != nodes) {
            nodes = next;
            scaledAt = now;
            scalingChanges++;
        }
    }

    int readyCount() {
        return Math.toIntExact(
                replicas.values().stream().filter(Replica::isReady).count());
    }
}
