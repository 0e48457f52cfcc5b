package dev.holdfast.region.safety;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.DisabledRegions;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.region.safety.SafetyViolation.ClustersLeftWithoutNodes;
import dev.holdfast.region.safety.SafetyViolation.RuleViolation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Evaluates routing control changes against the safety rules. */
public final class SafetyDecider {

    private SafetyDecider() {}

    /** Returns all violations that setting these controls together would cause. */
    public static List<SafetyViolation> findViolations(
            RoutingControlSnapshot snapshot, Map<RoutingControlId, ControlState> changes) {
        Change change = new Change(snapshot, new TreeMap<>(changes));
        List<SafetyViolation> violations = new ArrayList<>();
        Stream.concat(Stream.of(SafetyRule.atLeastOneRegion(snapshot.regions())), snapshot.rules().stream())
                .forEach(rule -> change.firstCoveredBy(rule)
                        .ifPresent(control -> change.violationOf(rule)
                                .ifPresent(reason -> violations.add(new RuleViolation(control, rule, reason)))));
        change.firstTurnedOff().ifPresent(control -> {
            List<ClusterId> clusters = change.clustersLeftWithoutNodes();
            if (!clusters.isEmpty()) {
                violations.add(new ClustersLeftWithoutNodes(control, clusters));
            }
        });
        return violations;
    }

    /** Returns whether deleting {@code region} would leave only regions that are off. */
    public static boolean isLastRegionOn(RegionId region, RoutingControlSnapshot snapshot) {
        ControlStates states = snapshot.states();
        List<RegionId> others = snapshot.regions().stream()
                .filter(other -> !other.equals(region))
                .toList();
        return !others.isEmpty()
                && others.stream().noneMatch(other -> states.allowsTraffic(RoutingControlId.of(other)));
    }

    /** The changes are sorted, so that the same request always produces the same error message. */
    private record Change(
            RoutingControlSnapshot snapshot,
            SortedMap<RoutingControlId, ControlState> changes,
            ControlStates before,
            ControlStates after) {

        Change(RoutingControlSnapshot snapshot, SortedMap<RoutingControlId, ControlState> changes) {
            this(snapshot, changes, snapshot.states(), snapshot.states().with(changes));
        }

        Optional<RoutingControlId> firstCoveredBy(SafetyRule rule) {
            return changes.keySet().stream().filter(rule::covers).findFirst();
        }

        Optional<RoutingControlId> firstTurnedOff() {
            return changes.entrySet().stream()
                    .filter(control -> control.getValue() == ControlState.OFF)
                    .map(Map.Entry::getKey)
                    .findFirst();
        }

        /** Returns why the change violates a rule that covers one of its controls, or empty if it does not. */
        Optional<String> violationOf(SafetyRule rule) {
            if (rule.masterSwitch().filter(ControlState.OFF::equals).isPresent()) {
                return Optional.of("allows changes to its controls only while its master switch is on");
            }
            return waitPeriodEnd(rule)
                    .map(next -> "requires " + rule.waitPeriod().toSeconds()
                            + " s between changes to its controls; the next change is allowed at " + next)
                    .or(() -> minimumOnViolation(rule));
        }

        private Optional<Instant> waitPeriodEnd(SafetyRule rule) {
            // Changing the share of a region that stays on is not a state change, because it must always be possible to
            // abort an evacuation.
            boolean staysOn = changes.keySet().stream()
                    .filter(rule::covers)
                    .allMatch(control -> before.allowsTraffic(control) && after.allowsTraffic(control));
            if (rule.waitPeriod().equals(Duration.ZERO) || staysOn) {
                return Optional.empty();
            }
            return snapshot.recorded().stream()
                    .filter(control -> rule.covers(control.id()))
                    .map(RoutingControl::toggledAt)
                    .max(Instant::compareTo)
                    .map(last -> last.plus(rule.waitPeriod()))
                    .filter(snapshot.now()::isBefore);
        }

        /** Turning a control on is always allowed, even if too few controls are on afterward. */
        private Optional<String> minimumOnViolation(SafetyRule rule) {
            boolean anyTurnsOff = rule.controls().stream()
                    .anyMatch(control -> before.allowsTraffic(control) && !after.allowsTraffic(control));
            long on = rule.controls().stream().filter(after::allowsTraffic).count();
            return rule.atLeast()
                    .filter(minimum -> anyTurnsOff && on < minimum)
                    .map(minimum -> "requires at least " + minimum + " of its "
                            + rule.controls().size() + " controls to be on, but the change would leave " + on);
        }

        /** Returns the clusters that would lose their last serving node. */
        List<ClusterId> clustersLeftWithoutNodes() {
            DisabledRegions regions = after.disabledRegions();
            return snapshot.clusters().stream()
                    .filter(cluster -> hasServingNode(cluster)
                            && !hasServingNode(cluster.withDisabledRegions(
                                    regions.forCluster(cluster.cluster().id()))))
                    .map(cluster -> cluster.cluster().id())
                    .sorted()
                    .toList();
        }

        private static boolean hasServingNode(ClusterSnapshot cluster) {
            return cluster.nodes().stream().anyMatch(cluster::takesTraffic);
        }
    }
}
