package dev.holdfast.region.deployment.decision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.gateway.NodeTrafficView;
import dev.holdfast.model.deployment.Artifact;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.secret.SecretUrl;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.traffic.LatencyHistogram;
import dev.holdfast.region.deployment.ReleaseMetrics;
import dev.holdfast.region.deployment.decision.Replica.Condition;
import dev.holdfast.region.model.deployment.Deployment;
import dev.holdfast.region.model.deployment.DeploymentState;
import dev.holdfast.region.model.deployment.Release;
import dev.holdfast.region.model.deployment.Rollout;
import dev.holdfast.region.model.deployment.RolloutPlan;
import dev.holdfast.region.model.deployment.Strategy;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Simulates regions in which instances start, serve, fail and stop, in one-second ticks. A gateway distributes random
 * requests by weight, and its counters feed the production analysis. Checks the invariants on every tick.
 */
final class RolloutSimulation {

    static final int NODES = 4;

    private static final ClusterId SHOP = new ClusterId("shop");
    private static final int START_SECONDS = 3;

    /** How long release 1 has been serving when the first deployment starts. */
    private static final int HISTORY_SECONDS = 1800;

    private final Random random;
    private final double requestsPerSecond;
    private final Map<Long, ReleaseBehavior> behaviors = new HashMap<>();
    private final Map<NodeId, SimulatedInstance> instances = new TreeMap<>();
    private final Map<RegionId, Integer> desired = new TreeMap<>();
    private final Set<RegionId> off = new HashSet<>();
    private final Set<RegionId> lost = new HashSet<>();
    private ReleaseMetrics metrics = new ReleaseMetrics();
    private Deployment deployment;
    private Instant now = Instant.EPOCH;
    private int createdCount;
    private int capacity = Integer.MAX_VALUE;

    /** An instance, with the counters that the gateway and its host report. */
    private final class SimulatedInstance {

        final Node node;
        final long release;
        final Instant createdAt = now;
        final long[] latency = new long[LatencyHistogram.BUCKETS];
        Condition condition = Condition.UNREADY;
        int startsIn = START_SECONDS;
        int age;
        int weight;
        int restarts;
        long responses;
        long errors;

        /** It can recover after it has been replaced. */
        boolean wasLost;

        SimulatedInstance(RegionId region, long release) {
            this.release = release;
            this.node = new Node(
                    new NodeId("shop-" + release + "-" + region + "-" + createdCount++),
                    SHOP,
                    region,
                    new ZoneId("a"),
                    new Endpoint("10.0.0.1", 8080),
                    0,
                    FailoverTraits.DEFAULT,
                    Map.of(Node.RELEASE_LABEL, Long.toString(release)),
                    AdminState.ENABLED,
                    Optional.empty(),
                    Revision.NONE);
            instances.put(node.id(), this);
        }

        ReleaseBehavior behavior() {
            return behaviors.getOrDefault(release, ReleaseBehavior.HEALTHY);
        }

        boolean isReady() {
            return condition == Condition.READY;
        }

        int effectiveWeight() {
            return isReady() ? weight : 0;
        }

        void tick() {
            if (!isReady()) {
                if (behavior().starts() && !lost.contains(node.region()) && --startsIn <= 0) {
                    condition = Condition.READY;
                }
            } else if (++age >= behavior().lifetimeSeconds()) {
                restarts++;
                fail(Condition.UNREADY);
            }
        }

        void fail(Condition next) {
            condition = next;
            age = 0;
            wasLost |= next == Condition.LOST;
            startsIn = next == Condition.LOST ? Integer.MAX_VALUE : START_SECONDS;
        }

        void serve() {
            responses++;
            if (random.nextDouble() < behavior().errorRate().applyAsDouble(age)) {
                errors++;
            } else {
                latency[LatencyHistogram.bucketOf(behavior().responseNanos(age, random))]++;
            }
        }

        Replica replica() {
            return new Replica(node.id(), release, condition, weight > 0, createdAt);
        }
    }

    /** Starts a deployment of release 2 while every region serves release 1 with 100 requests per second. */
    RolloutSimulation(RolloutPlan plan, List<RegionId> regions) {
        this(plan, regions, ReleaseBehavior.HEALTHY, 100, 1);
    }

    /** @param requestsPerSecond the mean rate in each region that is on */
    RolloutSimulation(
            RolloutPlan plan, List<RegionId> regions, ReleaseBehavior first, double requestsPerSecond, long seed) {
        this.random = new Random(new SplittableRandom(seed).nextLong());
        this.requestsPerSecond = requestsPerSecond;
        behaviors.put(1L, first);
        Map<RegionId, Rollout> rollouts = new HashMap<>();
        for (RegionId region : regions) {
            rollouts.put(region, Rollout.waiting(Optional.of(1L), now));
            desired.put(region, NODES);
            for (int i = 0; i < NODES; i++) {
                SimulatedInstance instance = new SimulatedInstance(region, 1);
                instance.condition = Condition.READY;
                instance.weight = TrafficWeights.BASE_WEIGHT;
                instance.age = HISTORY_SECONDS;
            }
            sendRequests(region, Math.min(10_000, requestsPerSecond * HISTORY_SECONDS));
        }
        deployment = new Deployment(
                SHOP,
                2,
                new Release(
                        "2",
                        Optional.of(new Artifact(SecretUrl.parse("http://a/b"), "0".repeat(64))),
                        List.of("run"),
                        Map.of(),
                        Optional.empty()),
                Map.of(),
                plan,
                DeploymentState.RUNNING,
                rollouts,
                "me",
                now,
                Optional.empty(),
                Optional.empty(),
                Revision.NONE);
    }

    /** Starts the deployment of the next release, and returns the one that it supersedes. */
    Deployment deployNextRelease(RolloutPlan plan) {
        Deployment before = deployment;
        deployment = before.withRegions(before.rolloutsOfSuccessor(_ -> true, now))
                .with()
                .number(before.number() + 1)
                .plan(plan)
                .startedAt(now)
                .build()
                .transitionTo(DeploymentState.RUNNING, Optional.empty(), now);
        return before.state().isFinal() ? before : before.supersede(deployment.id(), _ -> true, now);
    }

    /** Sets the desired instance count of the region, which must be at most {@link #NODES}. */
    void setDesiredNodes(RegionId region, int nodes) {
        desired.put(region, nodes);
    }

    /** Limits the number of instances in each region. */
    void setCapacity(int instances) {
        capacity = instances;
    }

    void setBehavior(long release, ReleaseBehavior behavior) {
        behaviors.put(release, behavior);
    }

    /** Makes all instances in the region exit and restart. They lose their weight while they do not listen. */
    void crashInstances(RegionId region) {
        for (SimulatedInstance instance : instancesIn(region)) {
            instance.restarts++;
            instance.weight = 0;
            instance.fail(Condition.UNREADY);
        }
    }

    /** Prevents instances of the release from becoming ready. */
    void breakRelease(long release) {
        setBehavior(release, ReleaseBehavior.HEALTHY.neverStarting());
    }

    /** Makes half of the responses of the release errors, while its health checks still pass. */
    void injectErrorResponses(long release) {
        setBehavior(release, ReleaseBehavior.HEALTHY.withErrorRate(_ -> 0.5));
    }

    void setOff(RegionId region, boolean isOff) {
        off.remove(region);
        if (isOff) {
            off.add(region);
        }
    }

    /** Ends all processes of the region, and turns it off. */
    void loseRegion(RegionId region) {
        lost.add(region);
        off.add(region);
        instancesIn(region).forEach(instance -> instance.fail(Condition.UNREADY));
    }

    /** Lets the hosts of the region restart its processes. The region stays off. */
    void recoverRegion(RegionId region) {
        lost.remove(region);
        instancesIn(region).forEach(instance -> instance.restarts++);
    }

    /** Discards the in-memory state, as when another replica takes over. */
    void replaceController() {
        metrics = new ReleaseMetrics();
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
        return instancesIn(region).stream()
                .filter(instance -> instance.release == release && instance.isReady())
                .count();
    }

    List<Replica> replicasIn(RegionId region) {
        return instancesIn(region).stream().map(SimulatedInstance::replica).toList();
    }

    private List<SimulatedInstance> instancesIn(RegionId region) {
        return instances.values().stream()
                .filter(instance -> instance.node.region().equals(region))
                .toList();
    }

    /** Returns the percentage of the traffic of the region that ready instances of the release receive. */
    long share(RegionId region, long release) {
        long all = weight(instancesIn(region));
        return all == 0
                ? 0
                : 100L
                        * weight(instancesIn(region).stream()
                                .filter(instance -> instance.release == release)
                                .toList())
                        / all;
    }

    private static int weight(List<SimulatedInstance> some) {
        return some.stream().mapToInt(SimulatedInstance::effectiveWeight).sum();
    }

    void fail(NodeId node, Condition condition) {
        Objects.requireNonNull(instances.get(node)).fail(condition);
    }

    void run(int ticks) {
        for (int i = 0; i < ticks; i++) {
            tick();
        }
    }

    /** Runs until the condition holds, but for at most this many ticks. Returns whether it holds. */
    boolean runUntil(int maxTicks, Predicate<Deployment> condition) {
        for (int i = 0; i < maxTicks && !condition.test(deployment); i++) {
            tick();
        }
        return condition.test(deployment);
    }

    void tick() {
        now = now.plusSeconds(1);
        instances.values().forEach(SimulatedInstance::tick);
        desired.keySet().stream()
                .filter(region -> !off.contains(region))
                .forEach(region -> sendRequests(region, requestsPerSecond));
        Map<RegionId, ReleaseEvidence> evidence = observe();
        Map<RegionId, DeploymentSnapshot.RegionState> regions = new HashMap<>();
        desired.forEach((region, nodes) -> regions.put(
                region,
                new DeploymentSnapshot.RegionState(
                        nodes,
                        replicasIn(region),
                        off.contains(region),
                        evidence.getOrDefault(region, ReleaseEvidence.NONE))));
        DeploymentDecider.Decision decision =
                DeploymentDecider.decide(new DeploymentSnapshot(now, deployment, regions));
        deployment = decision.next();
        decision.weights().forEach((node, weight) -> Objects.requireNonNull(instances.get(node)).weight = weight);
        desired.forEach((region, nodes) -> checkRemovals(region, nodes, decision.remove()));
        decision.remove().forEach(instances::remove);
        new TreeMap<>(decision.create())
                .forEach((region, counts) -> new TreeMap<>(counts)
                        .forEach((release, count) -> IntStream.range(
                                        0,
                                        Math.min(
                                                count,
                                                capacity - instancesIn(region).size()))
                                .forEach(_ -> new SimulatedInstance(region, release))));
        desired.keySet().forEach(this::checkInvariants);
    }

    private void sendRequests(RegionId region, double mean) {
        List<SimulatedInstance> targets = instancesIn(region);
        int all = weight(targets);
        int count = all == 0 ? 0 : (int) (mean + random.nextDouble());
        for (int i = 0; i < count; i++) {
            int remaining = random.nextInt(all);
            int index = 0;
            while ((remaining -= targets.get(index).effectiveWeight()) >= 0) {
                index++;
            }
            targets.get(index).serve();
        }
    }

    private Map<RegionId, ReleaseEvidence> observe() {
        if (deployment.state().isFinal()) {
            return Map.of();
        }
        Map<NodeId, NodeTrafficView> traffic = new HashMap<>();
        Map<NodeId, Integer> restarts = new HashMap<>();
        instances.forEach((id, instance) -> {
            traffic.put(
                    id,
                    new NodeTrafficView(
                            id,
                            true,
                            0,
                            instance.responses,
                            instance.errors,
                            LatencyHistogram.of(bucket -> instance.latency[bucket])));
            if (!lost.contains(instance.node.region())) {
                restarts.put(id, instance.restarts);
            }
        });
        List<Node> nodes =
                instances.values().stream().map(instance -> instance.node).toList();
        return metrics.observe(now, deployment, nodes, Map.of("gateway", traffic), Set.of(), restarts);
    }

    private void checkRemovals(RegionId region, int nodes, List<NodeId> removed) {
        List<SimulatedInstance> serving = instancesIn(region).stream()
                .filter(instance -> instance.effectiveWeight() > 0)
                .toList();
        long left = serving.stream()
                .filter(instance -> !removed.contains(instance.node.id()))
                .count();
        if (left < serving.size()) {
            assertThat(left)
                    .as("serving instances in %s after removing %s", region, removed)
                    .isGreaterThanOrEqualTo(Math.min(
                            nodes,
                            Math.max(1, nodes - deployment.plan().strategy().maxUnavailable())));
        }
    }

    private void checkInvariants(RegionId region) {
        Rollout rollout = rollout(region);
        long known = rollout.servingRelease(deployment.number()).orElseThrow();
        if (!rollout.catchingUp() && ready(region, known) > 0 && weight(instancesIn(region)) == 0) {
            throw new AssertionError("no ready instance has a weight in " + region + ": " + replicasIn(region));
        }
        Strategy strategy = deployment.plan().strategy();
        long count = instancesIn(region).stream()
                .filter(instance -> !instance.wasLost)
                .filter(instance -> instance.release == deployment.number()
                        || rollout.previousRelease().equals(Optional.of(instance.release)))
                .count();
        if (count > (strategy.steps().isEmpty() ? NODES : 2 * NODES) + strategy.maxSurge()) {
            throw new AssertionError("too many instances in " + region + ": " + replicasIn(region));
        }
    }
}
