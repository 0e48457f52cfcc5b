package dev.holdfast.simulation.region;

import dev.holdfast.model.deployment.Artifact;
import dev.holdfast.model.deployment.Deployment;
import dev.holdfast.model.deployment.DeploymentState;
import dev.holdfast.model.deployment.Release;
import dev.holdfast.model.deployment.Rollout;
import dev.holdfast.model.deployment.RolloutPlan;
import dev.holdfast.model.deployment.Strategy;
import dev.holdfast.model.evacuation.Evacuation;
import dev.holdfast.model.evacuation.EvacuationPlan;
import dev.holdfast.model.evacuation.Impact;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.model.topology.ZoneId;
import dev.holdfast.region.evacuation.plan.Answers;
import dev.holdfast.region.evacuation.plan.EvacuationAction;
import dev.holdfast.region.evacuation.plan.EvacuationDecider;
import dev.holdfast.region.evacuation.plan.EvacuationSnapshot;
import dev.holdfast.region.evacuation.plan.RegionHealth;
import dev.holdfast.region.load.RegionLoads;
import dev.holdfast.region.rollout.DeploymentAction;
import dev.holdfast.region.rollout.DeploymentDecider;
import dev.holdfast.region.rollout.DeploymentSnapshot;
import dev.holdfast.region.rollout.Replica;
import dev.holdfast.region.safety.ControlSetting;
import dev.holdfast.region.safety.ControlSnapshot;
import dev.holdfast.region.safety.SafetyDecider;
import dev.holdfast.region.scaling.ScalingDecider;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Three regions that serve one application by the deciders that run in production, a second at a time, and a fourth that runs instances
 * only now and then. What has to hold is checked after each step: some region is on, nobody is turned off who is the last to serve, enough
 * instances serve while they are replaced, and no region has a release for good that none has served.
 */
final class RegionWorld {

    private static final ClusterId SHOP = new ClusterId("shop");
    private static final RegionId STANDBY = new RegionId("standby");
    private static final int FAILED_AFTER = 5;

    /** Requests a second that the instances are meant for with which everything begins. */
    private static final double USUAL = 3.0 * SimulatedRegion.NODES * SimulatedRegion.NODE_RATE;

    private static final EvacuationPlan PLAN =
            new EvacuationPlan(List.of(25, 100), Duration.ofSeconds(5), 85, true, List.of(), Duration.ofSeconds(30));

    final Map<RegionId, SimulatedRegion> regions = new TreeMap<>();
    private final Map<RegionId, RoutingControl> controls = new HashMap<>();
    private final Map<RegionId, Evacuation> evacuations = new HashMap<>();
    private final Random random;
    private final Deque<String> story = new ArrayDeque<>();
    /** Releases that had all traffic of some region, with instances that served. */
    private final Set<Long> served = new HashSet<>();

    private Instant now = Instant.EPOCH;
    private Deployment deployment;
    private double load = USUAL;
    private int made;
    int outages;
    int refusals;

    RegionWorld(long seed) {
        random = new Random(seed);
        for (String name : List.of("ap", "eu", "us")) {
            SimulatedRegion region = new SimulatedRegion(new RegionId(name), SimulatedRegion.NODES);
            regions.put(region.id, region);
            IntStream.range(0, region.nodes).forEach(_ -> make(region, 1));
        }
        regions.put(STANDBY, new SimulatedRegion(STANDBY, 0));
        deployment = deployment(1);
    }

    private void make(SimulatedRegion region, long release) {
        region.make(new NodeId("shop-" + release + "-" + made++), release, now);
    }

    /** Of release 1 to all regions, or of the next one after what they run. */
    private Deployment deployment(long number) {
        List<Strategy.Type> types = List.of(Strategy.Type.values());
        Strategy.Type type = types.get(random.nextInt(types.size()));
        List<Strategy.Step> steps = type == Strategy.Type.ROLLING
                ? List.of()
                : List.of(
                        new Strategy.Step(type == Strategy.Type.CANARY ? 25 : 0, Duration.ofSeconds(10), false),
                        new Strategy.Step(100, Duration.ofSeconds(5), false));
        Map<RegionId, Rollout> rollouts = new HashMap<>();
        regions.keySet()
                .forEach(region ->
                        rollouts.put(region, Rollout.waiting(number == 1 ? Optional.empty() : runs(region), now)));
        return new Deployment(
                SHOP,
                number,
                new Release("1", new Artifact(URI.create("http://a/b"), "0".repeat(64)), List.of("run"), Map.of()),
                new RolloutPlan(
                        new Strategy(type, 1, 0, steps, Duration.ofSeconds(20), Strategy.Analysis.DEFAULT),
                        List.of(),
                        Duration.ofSeconds(5),
                        Duration.ofSeconds(60),
                        RolloutPlan.OnFailure.CONTINUE),
                DeploymentState.RUNNING,
                rollouts,
                "somebody",
                now,
                Optional.empty(),
                Optional.empty(),
                Revision.NONE);
    }

    /** As the service does: what the region is on, or else what most of its instances are. */
    private Optional<Long> runs(RegionId region) {
        return Optional.ofNullable(deployment.regions().get(region))
                .flatMap(its -> its.runs(deployment.number()))
                .or(() -> Objects.requireNonNull(regions.get(region)).replicas.values().stream()
                        .collect(Collectors.groupingBy(Replica::release, Collectors.counting()))
                        .entrySet()
                        .stream()
                        .max(Map.Entry.<Long, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                        .map(Map.Entry::getKey));
    }

    /** As many users as usual, or more or fewer by what is tolerated. */
    void tickWithUsersOnly() {
        load = USUAL * (1 + ScalingDecider.TOLERANCE * (2 * random.nextDouble() - 1));
        tick();
    }

    void tickWithFaults() {
        switch (random.nextInt(60)) {
            case 0 -> any().lose();
            case 1, 2, 3 -> regions.values().forEach(region -> region.lostFor = 0);
            case 4 -> load = 200 + random.nextInt(2000);
            case 5, 6 -> {
                SimulatedRegion region = any();
                region.replicas.values().stream()
                        .findAny()
                        .ifPresent(replica -> region.condition(
                                replica, random.nextBoolean() ? Replica.Condition.LOST : Replica.Condition.UNREADY));
            }
            case 7, 8 -> turnAtOnce();
            case 9 -> evacuate(any().id);
            case 10 -> deployAnother();
            case 11 ->
                deployment = DeploymentAction.ABORT
                        .apply(deployment, "somebody wants it", now)
                        .orElse(deployment);
            case 12 -> {
                SimulatedRegion standby = Objects.requireNonNull(regions.get(STANDBY));
                standby.nodes = standby.nodes == 0 ? SimulatedRegion.NODES : 0;
            }
            default -> {}
        }
        tick();
    }

    private SimulatedRegion any() {
        return List.copyOf(regions.values()).get(random.nextInt(regions.size()));
    }

    /** Several people turn controls in the same moment: each change is one transaction. */
    private void turnAtOnce() {
        for (int i = 0; i < 3; i++) {
            ControlSetting wanted = random.nextInt(3) == 0 ? ControlSetting.on(100) : ControlSetting.OFF;
            if (!turn(any().id, wanted, "somebody")) {
                refusals++;
            }
        }
    }

    private void evacuate(RegionId region) {
        if (evacuations.values().stream().allMatch(Evacuation::hasEnded)) {
            evacuations.put(region, evacuation(region, Evacuation.Cause.ORDERED, Evacuation.Phase.MOVING_PRIMARIES));
        }
    }

    private Evacuation evacuation(RegionId region, Evacuation.Cause cause, Evacuation.Phase phase) {
        return new Evacuation(
                region,
                1,
                cause,
                PLAN,
                phase,
                0,
                now,
                Optional.empty(),
                Set.of(),
                false,
                "it begins",
                new Impact(0, 0, Optional.empty(), Optional.empty(), List.of(), List.of(), List.of()),
                "somebody",
                Optional.empty(),
                now,
                Optional.empty(),
                Revision.NONE);
    }

    private void deployAnother() {
        if (deployment.state().isFinal()) {
            deployment = deployment(deployment.number() + 1);
            tell("release " + deployment.number() + " is deployed");
        }
    }

    private ControlSetting control(RegionId region) {
        return ControlSetting.of(Optional.ofNullable(controls.get(region)));
    }

    /** As the service does: checked and made in one transaction. */
    private boolean turn(RegionId region, ControlSetting setting, String by) {
        if (control(region).equals(setting)) {
            return true;
        }
        boolean servedBefore = isServed();
        ControlSnapshot snapshot = new ControlSnapshot(
                now, List.copyOf(regions.keySet()), List.copyOf(controls.values()), List.of(), List.of(members()));
        if (!SafetyDecider.objections(snapshot, Map.of(RoutingControlId.of(region), setting.state()))
                .isEmpty()) {
            return false;
        }
        controls.put(
                region,
                new RoutingControl(
                        RoutingControlId.of(region),
                        setting.state(),
                        setting.share(),
                        now,
                        now,
                        by,
                        Optional.empty(),
                        Revision.NONE));
        tell(by + " turned " + region + " " + setting);
        require(regions.keySet().stream().anyMatch(any -> control(any).state() == ControlState.ON), "no region is on");
        require(!servedBefore || isServed(), "the last that served was turned off");
        return true;
    }

    private boolean isServed() {
        return regions.values().stream()
                .anyMatch(region -> region.ready() > 0 && control(region.id).state() == ControlState.ON);
    }

    private ClusterState.Members members() {
        List<Node> nodes = new ArrayList<>();
        List<NodeHealth> health = new ArrayList<>();
        regions.values()
                .forEach(region -> region.replicas.values().forEach(replica -> {
                    HealthStatus status = replica.isReady() ? HealthStatus.HEALTHY : HealthStatus.UNHEALTHY;
                    nodes.add(new Node(
                            replica.node(),
                            SHOP,
                            region.id,
                            new ZoneId("a"),
                            new Endpoint("10.0.0.1", 8080),
                            1,
                            FailoverTraits.DEFAULT,
                            Map.of(),
                            AdminState.ENABLED,
                            Optional.of(0L),
                            Revision.NONE));
                    health.add(new NodeHealth(
                            replica.node(), status, Optional.of(status), 0, now, "as it is", Revision.NONE));
                }));
        Set<RegionId> off = regions.keySet().stream()
                .filter(region -> control(region).state() == ControlState.OFF)
                .collect(Collectors.toSet());
        return ClusterState.Members.of(
                        new Cluster(SHOP, ClusterSettings.DEFAULT, Revision.NONE), nodes, health, Optional.empty())
                .withOff(off);
    }

    private void tick() {
        now = now.plusSeconds(1);
        regions.values().forEach(SimulatedRegion::tick);
        Map<RegionId, Double> rates = rates();
        outages += rates.isEmpty() ? 1 : 0;
        regions.values()
                .forEach(region -> region.scale(
                        now,
                        rates.getOrDefault(region.id, 0.0),
                        control(region.id).equals(ControlSetting.on(100)) && region.lostFor == 0));
        deploy();
        regions.keySet().forEach(region -> lookAfter(region, rates));
    }

    /** Gateways lead users where somebody serves; empty when nobody does. */
    private Map<RegionId, Double> rates() {
        Map<RegionId, Double> weights = new HashMap<>();
        regions.values().stream()
                .filter(region -> region.ready() > 0 && control(region.id).state() == ControlState.ON)
                .forEach(region -> weights.put(region.id, control(region.id).share() / 100.0));
        double all = weights.values().stream().mapToDouble(Double::doubleValue).sum();
        weights.replaceAll((_, weight) -> load * weight / all);
        return weights;
    }

    private void deploy() {
        Map<RegionId, DeploymentSnapshot.InRegion> seen = new HashMap<>();
        regions.forEach((id, region) -> seen.put(
                id, new DeploymentSnapshot.InRegion(region.nodes, List.copyOf(region.replicas.values()), Map.of())));
        DeploymentDecider.Decision decision = DeploymentDecider.decide(new DeploymentSnapshot(now, deployment, seen));
        Set<RegionId> done = regions.keySet().stream()
                .filter(region -> !isDone(deployment, region) && isDone(decision.next(), region))
                .collect(Collectors.toSet());
        deployment = decision.next();
        regions.values().forEach(region -> {
            int before = region.ready();
            boolean removesReady = decision.remove().stream()
                    .map(region.replicas::get)
                    .filter(Objects::nonNull)
                    .anyMatch(Replica::isReady);
            decision.remove().forEach(region.replicas::remove);
            require(
                    !removesReady || region.ready() >= region.nodes,
                    "%d of %d serve in %s, and there were %d"
                            .formatted(region.ready(), region.nodes, region.id, before));
            require(
                    region.ready() > 0 || region.nodes == 0 || !done.contains(region.id),
                    "nobody serves what is done in " + region.id);
            if (region.ready() > 0 && hasArrived(region.id)) {
                served.add(deployment.number());
            }
        });
        require(done.isEmpty() || served.contains(deployment.number()), "no region has served what is done in " + done);
        decision.make()
                .forEach((id, counts) -> counts.forEach((release, count) -> IntStream.range(0, count)
                        .forEach(_ -> make(Objects.requireNonNull(regions.get(id)), release))));
    }

    private boolean hasArrived(RegionId region) {
        return Optional.ofNullable(deployment.regions().get(region))
                .filter(Rollout::hasArrived)
                .isPresent();
    }

    private static boolean isDone(Deployment deployment, RegionId region) {
        return Optional.ofNullable(deployment.regions().get(region))
                .filter(rollout -> rollout.phase() == Rollout.Phase.DONE)
                .isPresent();
    }

    private RegionHealth health(SimulatedRegion region) {
        return new RegionHealth(
                region.id,
                region.nodes,
                region.lostFor == 0 ? 0 : region.nodes,
                region.lostFor > FAILED_AFTER
                        ? Optional.of(new RegionHealth.Failure("it is lost", Optional.empty()))
                        : Optional.empty(),
                Answers.NONE);
    }

    private boolean hasFitRegionBesides(RegionId region) {
        return regions.values().stream()
                .anyMatch(other -> !other.id.equals(region)
                        && other.lostFor == 0
                        && other.ready() > 0
                        && control(other.id).state() == ControlState.ON);
    }

    private void lookAfter(RegionId id, Map<RegionId, Double> rates) {
        SimulatedRegion region = Objects.requireNonNull(regions.get(id));
        RegionHealth health = health(region);
        Evacuation running = evacuations.get(id);
        if (running == null || running.hasEnded()) {
            boolean failed =
                    !health.isFit() && hasFitRegionBesides(id) && control(id).state() == ControlState.ON;
            if (failed && turn(id, ControlSetting.OFF, "the region's failure")) {
                evacuations.put(id, evacuation(id, Evacuation.Cause.FAILURE, Evacuation.Phase.AWAY));
            }
            return;
        }
        Map<RegionId, RegionLoads.Load> loads = new HashMap<>();
        regions.values()
                .forEach(other -> loads.put(
                        other.id,
                        new RegionLoads.Load(
                                rates.getOrDefault(other.id, 0.0),
                                other.ready(),
                                OptionalDouble.of(150.0 * other.ready()))));
        EvacuationDecider.Decision decision = EvacuationDecider.decide(new EvacuationSnapshot(
                now,
                running,
                control(id),
                health,
                hasFitRegionBesides(id),
                new RegionLoads(Map.of(SHOP, loads), true),
                lacking(running),
                List.of()));
        if (decision.control().isEmpty() || turn(id, decision.control().get(), "the evacuation")) {
            evacuations.put(id, decision.next());
        }
    }

    /** The application, while regions that are to get traffic don't have all its instances. */
    private List<ClusterId> lacking(Evacuation running) {
        boolean lacksSome = regions.values().stream()
                .filter(region -> region.id.equals(running.region()) != running.leaves())
                .anyMatch(region -> region.ready() < region.nodes);
        return lacksSome ? List.of(SHOP) : List.of();
    }

    /** Nothing fails any more, and operators bring back what they have turned off. */
    void settle(int seconds) {
        load = USUAL;
        regions.values().forEach(region -> region.lostFor = 0);
        for (int i = 0; i < seconds; i++) {
            if (i == seconds / 2) {
                deployAnother();
            }
            evacuations.replaceAll((_, running) -> EvacuationAction.RETURN
                    .apply(running, "back", now)
                    .or(() -> EvacuationAction.ABORT.apply(running, "back", now))
                    .orElse(running));
            regions.keySet().stream()
                    .filter(region -> Optional.ofNullable(evacuations.get(region))
                            .filter(running -> !running.hasEnded())
                            .isEmpty())
                    .forEach(region -> turn(region, ControlSetting.on(100), "somebody"));
            tick();
        }
        require(deployment.state().isFinal(), "the deployment never ends: " + deployment);
        regions.values().forEach(region -> {
            require(control(region.id).equals(ControlSetting.on(100)), region.id + " is not back");
            require(
                    region.ready() >= region.nodes,
                    "too few serve in %s, where %d should: %s"
                            .formatted(region.id, region.nodes, region.replicas.values()));
        });
    }

    private void tell(String what) {
        story.addLast(now.getEpochSecond() + " s: " + what);
        if (story.size() > 30) {
            story.removeFirst();
        }
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError(otherwise + "\n" + String.join("\n", story));
        }
    }
}
