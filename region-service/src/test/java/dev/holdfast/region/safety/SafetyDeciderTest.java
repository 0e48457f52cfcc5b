package dev.holdfast.region.safety;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.routing.SafetyRule;
import dev.holdfast.model.routing.SafetyRuleId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.region.safety.Objection.BrokenRule;
import dev.holdfast.region.safety.Objection.ClustersLeftWithoutNodes;
import dev.holdfast.model.StoreFixtures;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;

class SafetyDeciderTest {

    private static final List<RegionId> REGIONS =
            Stream.of("ap", "eu", "us").map(RegionId::new).toList();

    private static final List<RoutingControlId> CONTROLS = Stream.of("ap", "eu", "us", "eu/shop", "us/shop")
            .map(RoutingControlId::new)
            .toList();

    /** What was turned, and how; written without the code under test. */
    private record World(Map<RoutingControlId, RoutingControl> recorded, Instant now) {

        boolean isOff(String control) {
            RoutingControl known = recorded.get(new RoutingControlId(control));
            return known != null && known.state() == ControlState.OFF;
        }

        boolean isOn(RoutingControlId control) {
            return !isOff(control.value()) && !isOff(control.region().value());
        }

        long on(SafetyRule rule) {
            return rule.controls().stream().filter(this::isOn).count();
        }

        World after(Map<RoutingControlId, ControlState> turned) {
            Map<RoutingControlId, RoutingControl> next = new HashMap<>(recorded);
            turned.forEach((id, state) ->
                    next.put(id, new RoutingControl(id, state, now, "me", Optional.empty(), new Revision(1))));
            return new World(next, now.plusSeconds(1));
        }

        Map<RoutingControlId, ControlState> changesIn(Map<RoutingControlId, ControlState> wanted) {
            Map<RoutingControlId, ControlState> changes = new HashMap<>(wanted);
            changes.entrySet().removeIf(its -> isOff(its.getKey().value()) == (its.getValue() == ControlState.OFF));
            return changes;
        }

        ControlSnapshot snapshot(List<SafetyRule> rules) {
            return new ControlSnapshot(now, REGIONS, List.copyOf(recorded.values()), rules, List.of());
        }
    }

    @Property(tries = 500)
    void whateverIsAskedForNoRuleIsEverBroken(
            @ForAll("rules") List<SafetyRule> rules,
            @ForAll("changes") List<Map<RoutingControlId, ControlState>> asked) {
        World world = new World(Map.of(), Instant.EPOCH);
        for (Map<RoutingControlId, ControlState> wanted : asked) {
            Map<RoutingControlId, ControlState> turned = world.changesIn(wanted);
            World before = world;
            World after = before.after(turned);
            if (turned.isEmpty()
                    || !SafetyDecider.objections(before.snapshot(rules), turned).isEmpty()) {
                continue;
            }
            world = after;
            assertThat(REGIONS).anyMatch(region -> after.isOn(RoutingControlId.of(region)));
            assertThat(rules).allSatisfy(rule -> {
                long least = Math.min(rule.atLeast().orElse(0), before.on(rule));
                assertThat(after.on(rule)).isGreaterThanOrEqualTo(least);
                if (turned.keySet().stream().anyMatch(control -> isWatched(control, rule))) {
                    assertThat(rule.masterSwitch()).isNotEqualTo(Optional.of(ControlState.OFF));
                    assertThat(before.recorded().values())
                            .filteredOn(control -> isWatched(control.id(), rule))
                            .allMatch(control ->
                                    !control.changedAt().plus(rule.waitPeriod()).isAfter(before.now()));
                }
            });
        }
    }

    private static boolean isWatched(RoutingControlId control, SafetyRule rule) {
        return rule.controls().stream()
                .anyMatch(its -> its.equals(control) || its.value().startsWith(control.value() + "/"));
    }

    @Property(tries = 500)
    void oneRegionStaysOnEvenWhenEveryRuleIsOverridden(
            @ForAll("rules") List<SafetyRule> rules,
            @ForAll("changes") List<Map<RoutingControlId, ControlState>> asked) {
        World world = new World(Map.of(), Instant.EPOCH);
        for (Map<RoutingControlId, ControlState> wanted : asked) {
            Map<RoutingControlId, ControlState> turned = world.changesIn(wanted);
            boolean allowed = SafetyDecider.objections(world.snapshot(rules), turned).stream()
                    .allMatch(objection -> objection instanceof BrokenRule broken && broken.canBeOverridden());
            world = allowed ? world.after(turned) : world;
            World now = world;
            assertThat(REGIONS).anyMatch(region -> now.isOn(RoutingControlId.of(region)));
        }
    }

    @Test
    void turningARegionOnIsAllowedWhileTooFewAreOn() {
        SafetyRule all = rule(Optional.of(3), Optional.empty(), Duration.ZERO, "ap", "eu", "us");
        World world = new World(Map.of(), Instant.EPOCH)
                .after(Map.of(CONTROLS.get(0), ControlState.OFF, CONTROLS.get(1), ControlState.OFF));
        assertThat(SafetyDecider.objections(world.snapshot(List.of(all)), Map.of(CONTROLS.get(0), ControlState.ON)))
                .isEmpty();
    }

    @Test
    void aClusterMustNotLoseItsLastNodeInServiceAndOneWithoutAnyIsNoObstacle() {
        ClusterState.Members everywhere = members("everywhere", true, "eu", "us");
        ClusterState.Members here = members("here", true, "eu");
        ClusterState.Members down = members("down", false, "eu");
        List<ClusterState.Members> clusters = List.of(everywhere, here, down);
        ControlSnapshot snapshot = new ControlSnapshot(Instant.EPOCH, REGIONS, List.of(), List.of(), clusters);

        assertThat(SafetyDecider.objections(snapshot, Map.of(new RoutingControlId("eu"), ControlState.OFF)))
                .containsExactly(
                        new ClustersLeftWithoutNodes(new RoutingControlId("eu"), List.of(new ClusterId("here"))));
        assertThat(SafetyDecider.objections(snapshot, Map.of(new RoutingControlId("us"), ControlState.OFF)))
                .isEmpty();
        assertThat(SafetyDecider.objections(
                        snapshot,
                        Map.of(
                                new RoutingControlId("eu/everywhere"), ControlState.OFF,
                                new RoutingControlId("us"), ControlState.OFF)))
                .containsExactly(new ClustersLeftWithoutNodes(
                        new RoutingControlId("eu/everywhere"), List.of(new ClusterId("everywhere"))));
    }

    private static ClusterState.Members members(String cluster, boolean healthy, String... regions) {
        List<Node> nodes = Arrays.stream(regions)
                .map(region -> StoreFixtures.node(cluster + "-" + region, cluster, region, "a")
                        .withSynchronisedIn(Optional.of(0L)))
                .toList();
        return ClusterState.Members.of(
                StoreFixtures.cluster(cluster),
                nodes,
                healthy
                        ? nodes.stream()
                                .map(node -> StoreFixtures.healthy(node.id().value()))
                                .toList()
                        : List.of(),
                Optional.empty());
    }

    private static SafetyRule rule(
            Optional<Integer> atLeast, Optional<ControlState> masterSwitch, Duration waitPeriod, String... controls) {
        return new SafetyRule(
                new SafetyRuleId("rule"),
                Arrays.stream(controls).map(RoutingControlId::new).toList(),
                atLeast,
                masterSwitch,
                waitPeriod,
                new Revision(1));
    }

    @Provide
    Arbitrary<List<SafetyRule>> rules() {
        Arbitrary<Set<RoutingControlId>> controls =
                Arbitraries.of(CONTROLS).set().ofMinSize(1).ofMaxSize(3);
        Arbitrary<Optional<Integer>> atLeast =
                Arbitraries.integers().between(1, 3).optional(0.6);
        Arbitrary<Optional<ControlState>> masterSwitch =
                Arbitraries.of(ControlState.class).optional(0.3);
        Arbitrary<Duration> waitPeriod = Arbitraries.integers().between(0, 3).map(Duration::ofSeconds);
        return Combinators.combine(controls, atLeast, masterSwitch, waitPeriod)
                .as((its, least, master, wait) -> new SafetyRule(
                        new SafetyRuleId("rule"), List.copyOf(its), least, master, wait, new Revision(1)))
                .list()
                .ofMaxSize(2)
                .map(ArrayList::new);
    }

    @Provide
    Arbitrary<List<Map<RoutingControlId, ControlState>>> changes() {
        return Arbitraries.maps(Arbitraries.of(CONTROLS), Arbitraries.of(ControlState.class))
                .ofMinSize(1)
                .ofMaxSize(3)
                .list()
                .ofMaxSize(20);
    }
}
