package dev.holdfast.simulation.region;

import dev.holdfast.model.deployment.Artifact;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.DisabledRegions;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.secret.SecretUrl;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.Region;
import dev.holdfast.region.deployment.decision.DeploymentAction;
import dev.holdfast.region.deployment.decision.DeploymentDecider;
import dev.holdfast.region.deployment.decision.DeploymentSnapshot;
import dev.holdfast.region.deployment.decision.Replica;
import dev.holdfast.region.deployment.decision.ScalingDecider;
import dev.holdfast.region.evacuation.decision.ClusterFailoverDecider;
import dev.holdfast.region.evacuation.decision.EvacuationCommand;
import dev.holdfast.region.evacuation.decision.EvacuationDecider;
import dev.holdfast.region.evacuation.decision.EvacuationSnapshot;
import dev.holdfast.region.evacuation.decision.RegionHealth;
import dev.holdfast.region.evacuation.decision.RegionResponseRates;
import dev.holdfast.region.load.RegionLoads;
import dev.holdfast.region.load.ResponseRate;
import dev.holdfast.region.load.TrafficRates;
import dev.holdfast.region.model.deployment.Deployment;
import dev.holdfast.region.model.deployment.DeploymentState;
import dev.holdfast.region.model.deployment.Release;
import dev.holdfast.region.model.deployment.Rollout;
import dev.holdfast.region.model.deployment.RolloutPlan;
import dev.holdfast.region.model.deployment.Strategy;
import dev.holdfast.region.model.evacuation.Evacuation;
import dev.holdfast.region.model.evacuation.EvacuationImpact;
import dev.holdfast.region.model.evacuation.EvacuationPlan;
import dev.holdfast.region.safety.ControlSetting;
import dev.holdfast.region.safety.RoutingControlSnapshot;
import dev.holdfast.region.safety.SafetyDecider;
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
 * Simulates three regions that serve one application, in one-second steps, using the production deciders. A fourth
 * region runs instances only occasionally.
 *
 * <p>These invariants are checked after each step: at least one region is on; the last serving region is never turned
 * off; enough instances serve during a rollout; and no region completes a release that has never served traffic.
 *
 * <p>A {@link SimulatedService} fails in single regions. That never fails a region, and the service returns errors only
 * briefly while it works in another region that is on.
 */
final class RegionWorld {

    private static final ClusterId SHOP = new ClusterId("shop");
    private static final RegionId STANDBY = new RegionId("standby");
    private static final int FAILED_AFTER = 5;

    /** The requests per second for which the initial instances are sized. */
    private static final double BASE_LOAD = 3.0 * SimulatedRegion.NODES * SimulatedRegion.NODE_RATE;

    private static final EvacuationPlan PLAN =
            new EvacuationPlan(List.of(25, 100), Duration.ofSeconds(5), 85, true, List.of(), Duration.ofSeconds(30));

    private static final ClusterFailoverDecider.Settings SETTINGS = new ClusterFailoverDecider.Settings(
            new RegionHealth.Thresholds(50, 50),
            Duration.ofSeconds(FAILED_AFTER),
            PLAN.stabilizationWindow(),
            PLAN.hold());

    final Map<RegionId, SimulatedRegion> regions = new TreeMap<>();
    private final Map<RoutingControlId, RoutingControl> controls = new HashMap<>();
    private final SimulatedService service =
            new SimulatedService(List.of(new RegionId("ap"), new RegionId("eu"), new RegionId("us")));
    private final Map<RegionId, Instant> serviceFailingSince = new HashMap<>();
    private final Map<RegionId, Integer> avoidableErrorSeconds = new HashMap<>();
    private final Map<RegionId, Evacuation> evacuations = new HashMap<>();
    private final Random random;
    private final Deque<String> trace = new ArrayDeque<>();
    /** The releases that have had all traffic of some region, with ready instances. */
    private final Set<Long> servedReleases = new HashSet<>();

    private Instant now = Instant.EPOCH;
    private Deployment deployment;
    private double load = BASE_LOAD;
    private int instanceCount;
    int outages;
    int rejections;
    int clusterFailovers;

    RegionWorld(long seed) {
        random = new Random(seed);
        for (String name : List.of("ap", "eu", "us")) {
            SimulatedRegion region = new SimulatedRegion(new RegionId(name), SimulatedRegion.NODES);
            regions.put(region.id, region);
            IntStream.range(0, region.nodes).forEach(_ -> createInstance(region, 1));
        }
        regions.put(STANDBY, new SimulatedRegion(STANDBY, 0));
        deployment = deployment(1);
    }

    private void createInstance(SimulatedRegion region, long release) {
        region.createInstance(new NodeId("shop-" + release + "-" + instanceCount++), release, now);
    }

    /** Creates the deployment of release 1 to all regions, or of the release after the current one. */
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
                .forEach(region -> rollouts.put(
                        region,
                        Rollout.waiting(number == 1 ? Optional.empty() : currentRelease(region), now)
                                .withCatchingUp(number > 1 && isCatchingUp(deployment, region))));
        return new Deployment(
                SHOP,
                number,
                new Release(
                        "1",
                        Optional.of(new Artifact(SecretUrl.parse("http://a/b"), "0".repeat(64))),
                        List.of("run"),
                        Map.of(),
                        Optional.empty()),
                Map.of(),
                new RolloutPlan(
                        new Strategy(
                                type,
                                1,
                                0,
                                Duration.ofSeconds(2),
                                steps,
                                Duration.ofSeconds(20),
                                false,
                                Strategy.Analysis.DEFAULT.withRequireTraffic(false)),
                        List.of(),
                        Duration.ofSeconds(5),
                        Duration.ofSeconds(60),
                        RolloutPlan.OnFailure.CONTINUE),
                DeploymentState.RUNNING,
                rollouts,
                "operator",
                now,
                Optional.empty(),
                Optional.empty(),
                Revision.NONE);
    }

    /** Returns the release that the region serves, or else that of most of its instances, as the service does. */
    private Optional<Long> currentRelease(RegionId region) {
        return Optional.ofNullable(deployment.regions().get(region))
                .flatMap(rollout -> rollout.servingRelease(deployment.number()))
                .or(() -> Objects.requireNonNull(regions.get(region)).replicas.values().stream()
                        .collect(Collectors.groupingBy(Replica::release, Collectors.counting()))
                        .entrySet()
                        .stream()
                        .max(Map.Entry.<Long, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                        .map(Map.Entry::getKey));
    }

    /** Runs one step with the base load, varied within the scaling tolerance. */
    void tickWithLoadVariation() {
        load = BASE_LOAD * (1 + ScalingDecider.TOLERANCE * (2 * random.nextDouble() - 1));
        tick();
    }

    void tickWithFaults() {
        switch (random.nextInt(60)) {
            case 0 -> randomRegion().fail();
            case 1, 2, 3 -> regions.values().forEach(region -> region.lostFor = 0);
            case 4 -> load = 200 + random.nextInt(2000);
            case 5, 6 -> {
                SimulatedRegion region = randomRegion();
                region.replicas.values().stream()
                        .findAny()
                        .ifPresent(replica -> region.setCondition(
                                replica, random.nextBoolean() ? Replica.Condition.LOST : Replica.Condition.UNREADY));
            }
            case 7, 8 -> setControlsConcurrently();
            case 9 -> evacuate(randomRegion().id);
            case 10 -> deployNextRelease();
            case 11 ->
                deployment = DeploymentAction.ABORT
                        .apply(deployment, "requested by operator", now)
                        .orElse(deployment);
            case 12 -> {
                SimulatedRegion standby = Objects.requireNonNull(regions.get(STANDBY));
                standby.nodes = standby.nodes == 0 ? SimulatedRegion.NODES : 0;
            }
            case 13, 14, 15 -> {
                List<SimulatedService.Condition> conditions = List.of(SimulatedService.Condition.values());
                SimulatedService.Condition condition = conditions.get(random.nextInt(conditions.size()));
                service.conditions.computeIfPresent(randomRegion().id, (_, _) -> condition);
                log("the service is now " + service.conditions);
            }
            case 16 -> service.recover();
            default -> {}
        }
        tick();
    }

    private SimulatedRegion randomRegion() {
        return List.copyOf(regions.values()).get(random.nextInt(regions.size()));
    }

    /** Simulates several operators who set controls simultaneously. Each change is one transaction. */
    private void setControlsConcurrently() {
        for (int i = 0; i < 3; i++) {
            ControlSetting desired = random.nextInt(3) == 0 ? ControlSetting.on(100) : ControlSetting.OFF;
            if (!setControl(randomRegion().id, desired, "operator")) {
                rejections++;
            }
        }
    }

    private void evacuate(RegionId region) {
        if (evacuations.values().stream().allMatch(Evacuation::hasEnded)) {
            evacuations.put(region, evacuation(region, Evacuation.Cause.MANUAL, Evacuation.Phase.MOVING_PRIMARIES));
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
                "started",
                new EvacuationImpact(0, 0, Optional.empty(), Optional.empty(), List.of(), List.of(), List.of()),
                "operator",
                Optional.empty(),
                now,
                Optional.empty(),
                Revision.NONE);
    }

    private void deployNextRelease() {
        if (deployment.state().isFinal()) {
            deployment = deployment(deployment.number() + 1);
            log("deploying release " + deployment.number());
        }
    }

    private ControlSetting control(RegionId region) {
        return ControlSetting.of(Optional.ofNullable(controls.get(RoutingControlId.of(region))));
    }

    private boolean setControl(RegionId region, ControlSetting setting, String by) {
        return setControl(RoutingControlId.of(region), setting, by, Optional.empty());
    }

    /** Validates and applies the change in one transaction, as the service does. */
    private boolean setControl(RoutingControlId id, ControlSetting setting, String by, Optional<String> reason) {
        if (ControlSetting.of(Optional.ofNullable(controls.get(id))).equals(setting)) {
            return true;
        }
        boolean servedBefore = isServed();
        RoutingControlSnapshot snapshot = new RoutingControlSnapshot(
                now,
                List.copyOf(regions.keySet()),
                List.copyOf(controls.values()),
                List.of(),
                List.of(clusterSnapshot(), serviceSnapshot()));
        if (!SafetyDecider.findViolations(snapshot, Map.of(id, setting.state())).isEmpty()) {
            return false;
        }
        Instant toggledAt = Optional.ofNullable(controls.get(id))
                .filter(before -> before.state() == setting.state())
                .map(RoutingControl::toggledAt)
                .orElse(now);
        controls.put(
                id,
                new RoutingControl(id, setting.state(), setting.share(), now, toggledAt, by, reason, Revision.NONE));
        if (setting.equals(ControlSetting.OFF)) {
            // Every change wakes the reconciler, even one that is undone within the same step.
            serviceFailingSince.remove(id.region());
            avoidableErrorSeconds.remove(id.region());
        }
        log(by + " set " + id + " to " + setting);
        require(regions.keySet().stream().anyMatch(any -> control(any).state() == ControlState.ON), "no region is on");
        require(!servedBefore || isServed(), "the last serving region was turned off");
        return true;
    }

    private boolean isServed() {
        return regions.values().stream()
                .anyMatch(
                        region -> region.readyCount() > 0 && control(region.id).state() == ControlState.ON);
    }

    private ClusterState.ClusterSnapshot clusterSnapshot() {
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
                            replica.node(), status, Optional.of(status), 0, now, "simulated", Revision.NONE, false));
                }));
        Set<RegionId> off = regions.keySet().stream()
                .filter(region -> control(region).state() == ControlState.OFF)
                .collect(Collectors.toSet());
        return ClusterState.ClusterSnapshot.of(
                        new Cluster(SHOP, HttpClusterSpec.DEFAULT, Revision.NONE), nodes, health, Optional.empty())
                .withDisabledRegions(off);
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
        regions.keySet().forEach(region -> reconcileEvacuation(region, rates));
        service.conditions.keySet().forEach(this::reconcileService);
        checkService();
    }

    /** Returns the request rate that gateways route to each serving region; empty if no region is serving. */
    private Map<RegionId, Double> rates() {
        Map<RegionId, Double> weights = new HashMap<>();
        regions.values().stream()
                .filter(region -> region.readyCount() > 0 && control(region.id).state() == ControlState.ON)
                .forEach(region -> weights.put(region.id, control(region.id).share() / 100.0));
        double all = weights.values().stream().mapToDouble(Double::doubleValue).sum();
        weights.replaceAll((_, weight) -> load * weight / all);
        return weights;
    }

    private void deploy() {
        Map<RegionId, DeploymentSnapshot.RegionState> observed = new HashMap<>();
        regions.forEach((id, region) -> observed.put(
                id,
                new DeploymentSnapshot.RegionState(
                        region.nodes,
                        List.copyOf(region.replicas.values()),
                        control(id).state() == ControlState.OFF,
                        region.evidence())));
        DeploymentDecider.Decision decision =
                DeploymentDecider.decide(new DeploymentSnapshot(now, deployment, observed));
        Set<RegionId> done = regions.keySet().stream()
                .filter(region -> !isDone(deployment, region) && isDone(decision.next(), region))
                .collect(Collectors.toSet());
        deployment = decision.next();
        regions.values().forEach(region -> {
            region.setWeights(decision.weights());
            int before = region.readyCount();
            boolean removesReady = decision.remove().stream()
                    .map(region.replicas::get)
                    .filter(Objects::nonNull)
                    .anyMatch(replica -> replica.isReady() && replica.hasWeight());
            decision.remove().forEach(region.replicas::remove);
            require(
                    !removesReady || region.readyCount() >= region.nodes,
                    "only %d of %d instances are ready in %s (previously %d)"
                            .formatted(region.readyCount(), region.nodes, region.id, before));
            require(
                    region.readyCount() > 0
                            || region.nodes == 0
                            || !done.contains(region.id)
                            || isCatchingUp(deployment, region.id),
                    "the rollout completed without a ready instance in " + region.id);
            if (region.readyCount() > 0 && hasAllTraffic(region.id)) {
                servedReleases.add(deployment.number());
            }
        });
        require(
                done.isEmpty() || servedReleases.contains(deployment.number()),
                "the release has never served traffic, but its rollout completed in " + done);
        // Sorted, because the order of an immutable map differs between JVMs, and it determines the instance IDs.
        regions.forEach((id, region) -> new TreeMap<>(decision.create().getOrDefault(id, Map.of()))
                .forEach((release, count) -> IntStream.range(0, count).forEach(_ -> createInstance(region, release))));
    }

    private boolean hasAllTraffic(RegionId region) {
        return Optional.ofNullable(deployment.regions().get(region))
                .filter(Rollout::hasAllTraffic)
                .isPresent();
    }

    private static boolean isCatchingUp(Deployment deployment, RegionId region) {
        return Optional.ofNullable(deployment.regions().get(region))
                .filter(Rollout::catchingUp)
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
                        ? Optional.of(new RegionHealth.Failure("region lost", Optional.empty()))
                        : Optional.empty(),
                RegionResponseRates.NONE);
    }

    private boolean hasOtherHealthyRegion(RegionId region) {
        return regions.values().stream()
                .anyMatch(other -> !other.id.equals(region)
                        && other.lostFor == 0
                        && other.readyCount() > 0
                        && control(other.id).state() == ControlState.ON);
    }

    private void reconcileEvacuation(RegionId id, Map<RegionId, Double> rates) {
        SimulatedRegion region = Objects.requireNonNull(regions.get(id));
        RegionHealth health = health(region);
        Evacuation running = evacuations.get(id);
        if (running == null || running.hasEnded()) {
            boolean failed = !health.isHealthy()
                    && hasOtherHealthyRegion(id)
                    && control(id).state() == ControlState.ON;
            if (failed && setControl(id, ControlSetting.OFF, ControlSetting.AUTOMATIC_ACTOR)) {
                evacuations.put(id, evacuation(id, Evacuation.Cause.FAILURE, Evacuation.Phase.EVACUATED));
            }
            return;
        }
        Map<RegionId, RegionLoads.Load> loads = new HashMap<>();
        regions.values()
                .forEach(other -> loads.put(
                        other.id,
                        new RegionLoads.Load(
                                rates.getOrDefault(other.id, 0.0),
                                other.readyCount(),
                                OptionalDouble.of(150.0 * other.readyCount()))));
        EvacuationDecider.Decision decision = EvacuationDecider.decide(new EvacuationSnapshot(
                now,
                running,
                control(id),
                health,
                hasOtherHealthyRegion(id),
                new RegionLoads(Map.of(SHOP, loads), Map.of(), true),
                underprovisionedClusters(running),
                List.of(),
                List.of(),
                List.of()));
        if (decision.control().isEmpty() || setControl(id, decision.control().get(), ControlSetting.AUTOMATIC_ACTOR)) {
            evacuations.put(id, decision.next());
        }
    }

    private boolean isLost(RegionId region) {
        return Objects.requireNonNull(regions.get(region)).lostFor > 0;
    }

    private ClusterState.ClusterSnapshot serviceSnapshot() {
        return service.snapshot(this::isLost)
                .withDisabledRegions(
                        DisabledRegions.of(List.copyOf(controls.values())).forCluster(SimulatedService.ID));
    }

    private TrafficRates serviceTraffic(ClusterState.ClusterSnapshot cluster) {
        return new TrafficRates(
                Map.of(SimulatedService.ID, service.rates(cluster)), Map.of(), TrafficRates.Coverage.COMPLETE);
    }

    private void reconcileService(RegionId region) {
        ClusterState.ClusterSnapshot cluster = serviceSnapshot();
        TrafficRates traffic = serviceTraffic(cluster);
        if (ClusterFailoverDecider.failure(region, cluster, traffic, SETTINGS.thresholds())
                .isPresent()) {
            serviceFailingSince.putIfAbsent(region, now);
        } else {
            serviceFailingSince.remove(region);
        }
        ClusterFailoverDecider.Snapshot snapshot = new ClusterFailoverDecider.Snapshot(
                now,
                region,
                cluster,
                List.copyOf(controls.values()),
                traffic,
                false,
                serviceFailingSince.getOrDefault(region, now));
        ClusterFailoverDecider.decide(snapshot, SETTINGS).ifPresent(decision -> {
            boolean applied = setControl(
                    RoutingControlId.of(region, SimulatedService.ID),
                    decision.control(),
                    ControlSetting.AUTOMATIC_ACTOR,
                    Optional.of(decision.reason()));
            require(applied, "the safety rules rejected " + decision);
            clusterFailovers += decision.control().equals(ControlSetting.OFF) ? 1 : 0;
        });
    }

    private void checkService() {
        ClusterState.ClusterSnapshot cluster = serviceSnapshot();
        Map<RegionId, ResponseRate> rates = service.rates(cluster);
        require(
                !rates.isEmpty()
                        || cluster.nodes().stream()
                                .noneMatch(node -> cluster.couldTakeTraffic(node)
                                        && control(node.region()).state() == ControlState.ON),
                "the service is off in all regions that could serve it");

        ClusterState.ClusterSnapshot shop = clusterSnapshot();
        RegionHealth.Evidence evidence = new RegionHealth.Evidence(
                new ClusterState(
                        Revision.NONE,
                        regions.keySet().stream()
                                .map(id ->
                                        new Region(id, id.value(), List.of(new ZoneId("a")), Map.of(), Revision.NONE))
                                .toList(),
                        Map.of(SHOP, shop, SimulatedService.ID, cluster)),
                regions.keySet().stream()
                        .map(id -> new Observer(new ObserverId("in-" + id), id.value(), 3, false, now, true))
                        .toList(),
                List.of(),
                serviceTraffic(cluster));
        boolean worksSomewhere = rates.values().stream().anyMatch(rate -> rate.errorsPerSecond() == 0);
        for (RegionId id : service.conditions.keySet()) {
            SimulatedRegion region = Objects.requireNonNull(regions.get(id));
            boolean isHealthy =
                    RegionHealth.of(id, evidence, SETTINGS.thresholds()).isHealthy();
            require(isHealthy || 2 * region.readyCount() <= region.replicas.size(), "the service alone failed " + id);
            require(!isHealthy || !isLost(id), "the loss of " + id + " was not detected");

            boolean avoidable =
                    worksSomewhere && rates.getOrDefault(id, ResponseRate.NONE).errorsPerSecond() > 0;
            int seconds = avoidable ? avoidableErrorSeconds.getOrDefault(id, 0) + 1 : 0;
            avoidableErrorSeconds.put(id, seconds);
            require(seconds <= 2 * FAILED_AFTER, "the service keeps returning errors in " + id);
        }
    }

    /** Returns the application if a region that is to receive traffic lacks ready instances. */
    private List<ClusterId> underprovisionedClusters(Evacuation running) {
        boolean lacksSome = regions.values().stream()
                .filter(region -> region.id.equals(running.region()) != running.drainsRegion())
                .anyMatch(region -> region.readyCount() < region.nodes);
        return lacksSome ? List.of(SHOP) : List.of();
    }

    /** Stops all faults, and lets operators turn on all regions that they turned off. */
    void settle(int seconds) {
        load = BASE_LOAD;
        service.recover();
        regions.values().forEach(region -> region.lostFor = 0);
        for (int i = 0; i < seconds; i++) {
            if (i == seconds / 2) {
                deployNextRelease();
            }
            evacuations.replaceAll((_, running) -> EvacuationCommand.FAILBACK
                    .apply(running, "back", now)
                    .or(() -> EvacuationCommand.ABORT.apply(running, "back", now))
                    .orElse(running));
            regions.keySet().stream()
                    .filter(region -> Optional.ofNullable(evacuations.get(region))
                            .filter(running -> !running.hasEnded())
                            .isEmpty())
                    .forEach(region -> setControl(region, ControlSetting.on(100), "operator"));
            tick();
        }
        require(serviceSnapshot().off().isEmpty(), "the service did not return to all regions");
        require(deployment.state().isFinal(), "the deployment did not finish: " + deployment);
        regions.values().forEach(region -> {
            require(control(region.id).equals(ControlSetting.on(100)), region.id + " did not return to full traffic");
            require(
                    region.readyCount() >= region.nodes,
                    "too few ready instances in %s (expected %d): %s"
                            .formatted(region.id, region.nodes, region.replicas.values()));
        });
    }

    private void log(String message) {
        trace.addLast(now.getEpochSecond() + " s: " + message);
        if (trace.size() > 30) {
            trace.removeFirst();
        }
    }

    private void require(boolean condition, String message) {
        if (!condition) {
            throw new AssertionError(message + "\n" + String.join("\n", trace));
        }
    }
}
