package dev.holdfast.region.safety;

import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RegionsOff;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.routing.SafetyRule;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.region.safety.Objection.BrokenRule;
import dev.holdfast.region.safety.Objection.ClustersLeftWithoutNodes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Decides what speaks against a change of routing controls. */
public final class SafetyDecider {

    private SafetyDecider() {}

    /**
     * Everything that speaks against turning these controls together.
     *
     * @param turned controls that aren't in that state yet, and the state wanted
     */
    public static List<Objection> objections(ControlSnapshot snapshot, Map<RoutingControlId, ControlState> turned) {
        Change change = new Change(snapshot, new TreeMap<>(turned));
        List<Objection> objections = new ArrayList<>();
        Stream.concat(Stream.of(SafetyRule.oneRegion(snapshot.regions())), snapshot.rules().stream())
                .forEach(rule -> change.firstCoveredBy(rule)
                        .ifPresent(control -> change.brokenBy(rule)
                                .ifPresent(reason -> objections.add(new BrokenRule(control, rule, reason)))));
        change.firstOff().ifPresent(control -> {
            List<ClusterId> clusters = change.leftWithoutNodes();
            if (!clusters.isEmpty()) {
                objections.add(new ClustersLeftWithoutNodes(control, clusters));
            }
        });
        return objections;
    }

    /** Whether no region would be on, and some off, if {@code region} were no longer declared. */
    public static boolean isLastOn(RegionId region, ControlSnapshot snapshot) {
        ControlStates states = snapshot.states();
        List<RegionId> others = snapshot.regions().stream()
                .filter(other -> !other.equals(region))
                .toList();
        return !others.isEmpty() && others.stream().noneMatch(other -> states.letsThrough(RoutingControlId.of(other)));
    }

    /** @param turned in order, so that the same change is always refused in the same words */
    private record Change(
            ControlSnapshot snapshot,
            SortedMap<RoutingControlId, ControlState> turned,
            ControlStates before,
            ControlStates after) {

        Change(ControlSnapshot snapshot, SortedMap<RoutingControlId, ControlState> turned) {
            this(snapshot, turned, snapshot.states(), snapshot.states().with(turned));
        }

        Optional<RoutingControlId> firstCoveredBy(SafetyRule rule) {
            return turned.keySet().stream().filter(rule::covers).findFirst();
        }

        Optional<RoutingControlId> firstOff() {
            return turned.entrySet().stream()
                    .filter(control -> control.getValue() == ControlState.OFF)
                    .map(Map.Entry::getKey)
                    .findFirst();
        }

        /** Why the rule, which covers some of them, doesn't allow it; empty when it does. */
        Optional<String> brokenBy(SafetyRule rule) {
            if (rule.masterSwitch().filter(ControlState.OFF::equals).isPresent()) {
                return Optional.of("lets its controls change only while its master switch is on");
            }
            return waitsUntil(rule)
                    .map(next -> "wants " + rule.waitPeriod().toSeconds()
                            + " s between changes of its controls; the next one may follow at " + next)
                    .or(() -> tooFewOn(rule));
        }

        private Optional<Instant> waitsUntil(SafetyRule rule) {
            // More or less traffic for a region that stays on is no change of its state: an evacuation has to be
            // stopped at any time.
            boolean staysOn = turned.keySet().stream()
                    .filter(rule::covers)
                    .allMatch(control -> before.letsThrough(control) && after.letsThrough(control));
            if (rule.waitPeriod().equals(Duration.ZERO) || staysOn) {
                return Optional.empty();
            }
            return snapshot.recorded().stream()
                    .filter(control -> rule.covers(control.id()))
                    .map(RoutingControl::turnedAt)
                    .max(Instant::compareTo)
                    .map(last -> last.plus(rule.waitPeriod()))
                    .filter(snapshot.now()::isBefore);
        }

        /** Where too few are on already, turning another one on is a step in the right direction, and allowed. */
        private Optional<String> tooFewOn(SafetyRule rule) {
            boolean anyGoesOff = rule.controls().stream()
                    .anyMatch(control -> before.letsThrough(control) && !after.letsThrough(control));
            long on = rule.controls().stream().filter(after::letsThrough).count();
            return rule.atLeast()
                    .filter(least -> anyGoesOff && on < least)
                    .map(least -> "wants at least " + least + " of its "
                            + rule.controls().size() + " controls on, and there would be " + on);
        }

        /** The clusters that have nodes in service and would have none. */
        List<ClusterId> leftWithoutNodes() {
            RegionsOff off = after.off();
            return snapshot.clusters().stream()
                    .filter(members -> isServed(members)
                            && !isServed(members.withOff(
                                    off.forCluster(members.cluster().id()))))
                    .map(members -> members.cluster().id())
                    .sorted()
                    .toList();
        }

        private static boolean isServed(ClusterState.Members members) {
            return members.nodes().stream().anyMatch(members::takesTraffic);
        }
    }
}
