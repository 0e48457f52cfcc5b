package dev.holdfast.region.deployment.decision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.deployment.Artifact;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.secret.SecretUrl;
import dev.holdfast.region.deployment.decision.Replica.Condition;
import dev.holdfast.region.deployment.model.Deployment;
import dev.holdfast.region.deployment.model.DeploymentState;
import dev.holdfast.region.deployment.model.Release;
import dev.holdfast.region.deployment.model.Rollout;
import dev.holdfast.region.deployment.model.RolloutPlan;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Simulates regions in which instances start, serve, fail and stop, in one-second ticks. Checks the invariants on every
 * tick.
 */
final class RolloutSimulation {

    static final int NODES = 4;

    private static final Duration TICK = Duration.ofSeconds(1);

    private final Set<Long> broken = new HashSet<>();
    private final Set<Long> faulty = new HashSet<>();
    /** These instances can recover after they have been replaced. */
    private final Set<NodeId> everLost = new HashSet<>();

    private final Map<RegionId, Map<NodeId, Replica>> replicas = new HashMap<>();
    private final Map<NodeId, Integer> weights = new HashMap<>();
    private final Map<NodeId, Integer> startsIn = new HashMap<>();
    private final Map<RegionId, Integer> desired = new HashMap<>();
    private Deployment deployment;
    private Instant now = Instant.EPOCH;
    private int createdCount;

    /** Starts a deployment of release 2 while every region serves release 1. */
    RolloutSimulation(RolloutPlan plan, List<RegionId> regions) {
        Map<RegionId, Rollout> rollouts = new HashMap<>();
        for (RegionId region : regions) {
            rollouts.put(region, Rollout.waiting(Optional.of(1L), now));
            replicas.put(region, new HashMap<>());
            desired.put(region, NODES);
            for (int i = 0; i < NODES; i++) {
                NodeId node = createInstance(region, 1);
                ready(region, node);
                weights.put(node, TrafficWeights.BASE_WEIGHT);
            }
        }
        deployment = new Deployment(
                new ClusterId("shop"),
                2,
                new Release(
                        "2",
                        Optional.of(new Artifact(SecretUrl.parse("http://a/b"), "0".repeat(64))),
                        List.of("run"),
                        Map.of(),
                        Optional.empty()),
                plan,
                DeploymentState.RUNNING,
                rollouts,
                "me",
                now,
                Optional.empty(),
                Optional.empty(),
                Revision.NONE);
    }

    /** Sets the desired instance count of the region, which must be at most {@link #NODES}. */
    void setDesiredNodes(RegionId region, int nodes) {
        desired.put(region, nodes);
    }

    private int desiredNodes(RegionId region) {
        return Objects.requireNonNull(desired.get(region));
    }

    /** Prevents instances of the release from becoming ready. */
    void breakRelease(long release) {
        broken.add(release);
    }

    /** Makes half of the responses of the release errors, while its health checks still pass. */
    void injectErrorResponses(long release) {
        faulty.add(release);
    }

    private Map<Long, ReleaseStats> releaseStats(RegionId region) {
        Map<Long, ReleaseStats> stats = new HashMap<>();
        for (long release : List.of(1L, 2L)) {
            long requests = 10 * share(region, release);
            stats.put(
                    release,
                    new ReleaseStats(requests, faulty.contains(release) ? requests / 2 : 0, Duration.ofMillis(5)));
        }
        return stats;
    }

    /** Applies the action if the current state allows it. */
    void applyAction(DeploymentAction action) {
        deployment = action.apply(deployment, "requested by the test", now).orElse(deployment);
    }

    Deployment deployment() {
        return deployment;
    }

    Instant now() {
        return now;
    }

    Rollout rollout(RegionId region) {
        return Objects.requireNonNull(deployment.regions().get(region));
    }

    long ready(RegionId region, long release) {
        return replicasIn(region).stream()
                .filter(replica -> replica.release() == release && replica.isReady())
                .count();
    }

    List<Replica> replicasIn(RegionId region) {
        return List.copyOf(Objects.requireNonNull(replicas.get(region)).values());
    }

    /** Returns the percentage of the traffic of the region that ready instances of the release receive. */
    long share(RegionId region, long release) {
        long all = weight(replicasIn(region));
        return all == 0
                ? 0
                : 100
                        * weight(replicasIn(region).stream()
                                .filter(replica -> replica.release() == release)
                                .toList())
                        / all;
    }

    private long weight(List<Replica> some) {
        return some.stream()
                .filter(Replica::isReady)
                .mapToLong(replica -> weights.getOrDefault(replica.node(), 0))
                .sum();
    }

    void fail(NodeId node, Condition condition) {
        if (condition == Condition.LOST) {
            everLost.add(node);
        }
        replicas.values()
                .forEach(regional -> regional.computeIfPresent(
                        node, (_, known) -> new Replica(node, known.release(), condition, known.since())));
        startsIn.put(node, condition == Condition.LOST ? Integer.MAX_VALUE : 3);
    }

    void run(int ticks) {
        for (int i = 0; i < ticks; i++) {
            tick();
        }
    }

    void tick() {
        now = now.plus(TICK);
        replicas.forEach((region, regional) -> List.copyOf(regional.values()).stream()
                .filter(replica -> !replica.isReady() && !broken.contains(replica.release()))
                .filter(replica -> startsIn.merge(replica.node(), -1, Integer::sum) <= 0)
                .forEach(replica -> ready(region, replica.node())));
        Map<RegionId, DeploymentSnapshot.RegionState> regions = new HashMap<>();
        replicas.forEach((region, regional) -> regions.put(
                region,
                new DeploymentSnapshot.RegionState(
                        desiredNodes(region), List.copyOf(regional.values()), releaseStats(region))));
        DeploymentDecider.Decision decision =
                DeploymentDecider.decide(new DeploymentSnapshot(now, deployment, regions));
        deployment = decision.next();
        checkRemovals(decision.remove());
        replicas.values().forEach(regional -> decision.remove().forEach(regional::remove));
        weights.putAll(decision.weights());
        checkTraffic();
        decision.create()
                .forEach((region, counts) -> counts.forEach((release, count) -> {
                    for (int i = 0; i < count; i++) {
                        createInstance(region, release);
                    }
                }));
        checkInstanceCounts();
    }

    private void checkRemovals(List<NodeId> removed) {
        int unavailable = deployment.plan().strategy().maxUnavailable();
        replicas.forEach((region, regional) -> {
            int minReady = Math.min(desiredNodes(region), Math.max(1, desiredNodes(region) - unavailable));
            List<Replica> readyRemoved = removed.stream()
                    .flatMap(node -> Optional.ofNullable(regional.get(node)).stream())
                    .filter(Replica::isReady)
                    .toList();
            long left = regional.values().stream().filter(Replica::isReady).count() - readyRemoved.size();
            if (!readyRemoved.isEmpty()) {
                assertThat(left)
                        .as("ready instances in %s after removing %s", region, readyRemoved)
                        .isGreaterThanOrEqualTo(minReady);
            }
        });
    }

    /** If any instance is ready, at least one ready instance must have a positive weight. */
    private void checkTraffic() {
        replicas.forEach((region, regional) -> {
            if (regional.values().stream().anyMatch(Replica::isReady)) {
                assertThat(weight(List.copyOf(regional.values())))
                        .as("total weight of ready instances in %s, %s", region, regional.values())
                        .isPositive();
            }
        });
    }

    private void checkInstanceCounts() {
        boolean rolling = deployment.plan().strategy().steps().isEmpty();
        int maxTotal =
                (rolling ? NODES : 2 * NODES) + deployment.plan().strategy().maxSurge();
        replicas.forEach((region, regional) -> assertThat(regional.values().stream()
                        .filter(replica -> !everLost.contains(replica.node()))
                        .count())
                .as("instances in %s", region)
                .isLessThanOrEqualTo(maxTotal));
    }

    private NodeId createInstance(RegionId region, long release) {
        NodeId node = new NodeId("shop-" + release + "-" + region + "-" + createdCount++);
        Objects.requireNonNull(replicas.get(region)).put(node, new Replica(node, release, Condition.UNREADY, now));
        startsIn.put(node, 3);
        weights.put(node, 0);
        return node;
    }

    private void ready(RegionId region, NodeId node) {
        Objects.requireNonNull(replicas.get(region))
                .computeIfPresent(
                        node, (_, known) -> new Replica(node, known.release(), Condition.READY, known.since()));
    }
}
