package dev.holdfast.region.safety;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.region.safety.SafetyViolation.ClustersLeftWithoutNodes;
import dev.holdfast.region.safety.SafetyViolation.RuleViolation;
import dev.holdfast.testing.Generator;
import dev.holdfast.testing.SeededTest;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SafetyDeciderTest {

    private static final List<RegionId> REGIONS =
            Stream.of("ap", "eu", "us").map(RegionId::new).toList();

    private static final List<RoutingControlId> CONTROLS = Stream.of("ap", "eu", "us", "eu/shop", "us/shop")
            .map(RoutingControlId::new)
            .toList();

    /** A model of the control states that is independent of the code under test. */
    private record ReferenceModel(Map<RoutingControlId, RoutingControl> recorded, Instant now) {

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

        ReferenceModel after(Map<RoutingControlId, ControlState> changed) {
            Map<RoutingControlId, RoutingControl> next = new HashMap<>(recorded);
            changed.forEach((id, state) -> next.put(
                    id,
                    new RoutingControl(
                            id, state, RoutingControl.FULL_SHARE, now, now, "me", Optional.empty(), new Revision(1))));
            return new ReferenceModel(next, now.plusSeconds(1));
        }

        Map<RoutingControlId, ControlState> changesIn(Map<RoutingControlId, ControlState> desired) {
            Map<RoutingControlId, ControlState> changes = new HashMap<>(desired);
            changes.entrySet()
                    .removeIf(entry -> isOff(entry.getKey().value()) == (entry.getValue() == ControlState.OFF));
            return changes;
        }

        RoutingControlSnapshot snapshot(List<SafetyRule> rules) {
            return new RoutingControlSnapshot(now, REGIONS, List.copyOf(recorded.values()), rules, List.of());
        }
    }

    @SeededTest(seeds = 500)
    void acceptedChangesNeverViolateRules(Generator random) {
        List<SafetyRule> rules = rules(random);
        List<Map<RoutingControlId, ControlState>> requests = changes(random);
        ReferenceModel referenceModel = new ReferenceModel(Map.of(), Instant.EPOCH);
        for (Map<RoutingControlId, ControlState> desired : requests) {
            Map<RoutingControlId, ControlState> changed = referenceModel.changesIn(desired);
            ReferenceModel before = referenceModel;
            ReferenceModel after = before.after(changed);
            if (changed.isEmpty()
                    || !SafetyDecider.findViolations(before.snapshot(rules), changed)
                            .isEmpty()) {
                continue;
            }
            referenceModel = after;
            assertThat(REGIONS).anyMatch(region -> after.isOn(RoutingControlId.of(region)));
            assertThat(rules).allSatisfy(rule -> {
                long least = Math.min(rule.atLeast().orElse(0), before.on(rule));
                assertThat(after.on(rule)).isGreaterThanOrEqualTo(least);
                if (changed.keySet().stream().anyMatch(control -> isCoveredBy(control, rule))) {
                    assertThat(rule.masterSwitch()).isNotEqualTo(Optional.of(ControlState.OFF));
                    assertThat(before.recorded().values())
                            .filteredOn(control -> isCoveredBy(control.id(), rule))
                            .allMatch(control ->
                                    !control.changedAt().plus(rule.waitPeriod()).isAfter(before.now()));
                }
            });
        }
    }

    private static boolean isCoveredBy(RoutingControlId control, SafetyRule rule) {
        return rule.controls().stream()
                .anyMatch(entry -> entry.equals(control) || entry.value().startsWith(control.value() + "/"));
    }

    @SeededTest(seeds = 500)
    void oneRegionStaysOnWhenAllRulesAreOverridden(Generator random) {
        List<SafetyRule> rules = rules(random);
        List<Map<RoutingControlId, ControlState>> requests = changes(random);
        ReferenceModel referenceModel = new ReferenceModel(Map.of(), Instant.EPOCH);
        for (Map<RoutingControlId, ControlState> desired : requests) {
            Map<RoutingControlId, ControlState> changed = referenceModel.changesIn(desired);
            boolean allowed = SafetyDecider.findViolations(referenceModel.snapshot(rules), changed).stream()
                    .allMatch(violation -> violation instanceof RuleViolation broken && broken.canBeOverridden());
            referenceModel = allowed ? referenceModel.after(changed) : referenceModel;
            ReferenceModel now = referenceModel;
            assertThat(REGIONS).anyMatch(region -> now.isOn(RoutingControlId.of(region)));
        }
    }

    @Test
    void allowsTurningRegionOnWhileBelowMinimum() {
        SafetyRule all = rule(Optional.of(3), Optional.empty(), Duration.ZERO, "ap", "eu", "us");
        ReferenceModel referenceModel = new ReferenceModel(Map.of(), Instant.EPOCH)
                .after(Map.of(CONTROLS.get(0), ControlState.OFF, CONTROLS.get(1), ControlState.OFF));
        assertThat(SafetyDecider.findViolations(
                        referenceModel.snapshot(List.of(all)), Map.of(CONTROLS.get(0), ControlState.ON)))
                .isEmpty();
    }

    @Test
    void protectsLastServingNodeAndIgnoresClustersThatAreDown() {
        ClusterState.ClusterSnapshot everywhere = clusterSnapshot("everywhere", true, "eu", "us");
        ClusterState.ClusterSnapshot here = clusterSnapshot("here", true, "eu");
        ClusterState.ClusterSnapshot down = clusterSnapshot("down", false, "eu");
        List<ClusterState.ClusterSnapshot> clusters = List.of(everywhere, here, down);
        RoutingControlSnapshot snapshot =
                new RoutingControlSnapshot(Instant.EPOCH, REGIONS, List.of(), List.of(), clusters);

        assertThat(SafetyDecider.findViolations(snapshot, Map.of(new RoutingControlId("eu"), ControlState.OFF)))
                .containsExactly(
                        new ClustersLeftWithoutNodes(new RoutingControlId("eu"), List.of(new ClusterId("here"))));
        assertThat(SafetyDecider.findViolations(snapshot, Map.of(new RoutingControlId("us"), ControlState.OFF)))
                .isEmpty();
        assertThat(SafetyDecider.findViolations(
                        snapshot,
                        Map.of(
                                new RoutingControlId("eu/everywhere"), ControlState.OFF,
                                new RoutingControlId("us"), ControlState.OFF)))
                .containsExactly(new ClustersLeftWithoutNodes(
                        new RoutingControlId("eu/everywhere"), List.of(new ClusterId("everywhere"))));
    }

    private static ClusterState.ClusterSnapshot clusterSnapshot(String cluster, boolean healthy, String... regions) {
        List<Node> nodes = Arrays.stream(regions)
                .map(region -> StoreFixtures.node(cluster + "-" + region, cluster, region, "a")
                        .withSynchronizedIn(Optional.of(0L)))
                .toList();
        return ClusterState.ClusterSnapshot.of(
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

    private static List<SafetyRule> rules(Generator random) {
        return random.listOf(
                0,
                2,
                () -> new SafetyRule(
                        new SafetyRuleId("rule"),
                        controls(random).toList(),
                        random.optional(0.6, () -> random.between(1, 3)),
                        random.optional(0.3, () -> random.oneOf(ControlState.class)),
                        Duration.ofSeconds(random.between(0, 3)),
                        new Revision(1)));
    }

    private static Stream<RoutingControlId> controls(Generator random) {
        return random.listOf(1, 3, () -> random.oneOf(CONTROLS)).stream().distinct();
    }

    private static List<Map<RoutingControlId, ControlState>> changes(Generator random) {
        return random.listOf(
                0,
                20,
                () -> controls(random)
                        .collect(Collectors.toMap(control -> control, _ -> random.oneOf(ControlState.class))));
    }
}
