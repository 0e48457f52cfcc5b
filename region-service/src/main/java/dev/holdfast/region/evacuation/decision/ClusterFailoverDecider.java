package dev.holdfast.region.evacuation.decision;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.RoutedClusterSpec;
import dev.holdfast.region.evacuation.decision.RegionHealth.Failure;
import dev.holdfast.region.evacuation.decision.RegionHealth.Thresholds;
import dev.holdfast.region.load.ResponseRate;
import dev.holdfast.region.load.TrafficRates;
import dev.holdfast.region.safety.ControlSetting;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides when to turn a region off for a single cluster, and on again. Gateways avoid unhealthy nodes without it, so it
 * covers only nodes that pass their checks but return errors, and unhealthy nodes that panic mode keeps in use.
 */
public final class ClusterFailoverDecider {

    /** Lets release analysis see the errors of a bad release, and roll it back, before the traffic moves away. */
    public static final Duration DEPLOYMENT_GRACE_PERIOD = Duration.ofMinutes(1);

    /** The reason of a failback that shows the errors to be independent of the region. */
    private static final String FAILS_ELSEWHERE = "the cluster returns errors in the other regions too";

    private final Snapshot snapshot;
    private final Settings settings;
    private final RegionId region;
    private final ClusterSnapshot cluster;

    private ClusterFailoverDecider(Snapshot snapshot, Settings settings) {
        this.snapshot = snapshot;
        this.settings = settings;
        this.region = snapshot.region();
        this.cluster = snapshot.cluster();
    }

    /**
     * The settings, which are those of region failover.
     *
     * @param failedAfter how long a failure must persist
     * @param stabilizationWindow how long the region stays off for the cluster
     * @param hold for how long after a failback a new failure need not persist
     */
    public record Settings(Thresholds thresholds, Duration failedAfter, Duration stabilizationWindow, Duration hold) {}

    /**
     * All inputs to a decision about one cluster in one region.
     *
     * @param now the current time on the store clock
     * @param controls all routing controls that have ever been set
     * @param deploying whether the cluster has an unfinished deployment
     * @param failingSince since when {@link #failure} has been present without interruption; unused if it is absent
     */
    public record Snapshot(
            Instant now,
            RegionId region,
            ClusterSnapshot cluster,
            List<RoutingControl> controls,
            TrafficRates traffic,
            boolean deploying,
            Instant failingSince) {

        public Snapshot {
            controls = List.copyOf(controls);
        }
    }

    /** A change of the cluster's routing control in the region, which is subject to the safety rules. */
    public record Decision(ControlSetting control, String reason) {}

    /** Returns the change to make now, if any. */
    public static Optional<Decision> decide(Snapshot snapshot, Settings settings) {
        return new ClusterFailoverDecider(snapshot, settings).decide();
    }

    /** Returns why the cluster's requests fail in the region, provided that another region can take them. */
    public static Optional<Failure> failure(
            RegionId region, ClusterSnapshot cluster, TrafficRates traffic, Thresholds thresholds) {
        if (!(cluster.cluster().spec() instanceof RoutedClusterSpec spec)
                || spec.routes().isEmpty()
                || cluster.off().contains(region)) {
            return Optional.empty();
        }
        RegionResponseRates rates =
                RegionResponseRates.of(region, cluster.cluster().id(), traffic);
        Optional<Failure> failure = Optional.empty();
        Optional<Instant> downSince = downSince(region, cluster, thresholds);
        if (hasErrors(rates.own(), thresholds)) {
            failure = Optional.of(new Failure(
                    "at least %d%% of its responses are errors".formatted(thresholds.errorPercent()),
                    Optional.empty()));
        } else if (downSince.isPresent()
                && causesPanic(region, cluster, spec.balancing().panicThreshold())) {
            failure = Optional.of(new Failure("its unhealthy nodes receive requests in panic mode", downSince));
        }
        if (failure.isEmpty() || ratesElsewhere(region, cluster, traffic).noneMatch(thresholds::isAcceptable)) {
            return Optional.empty();
        }
        return failure;
    }

    private static boolean hasErrors(ResponseRate rate, Thresholds thresholds) {
        return isSignificant(rate) && thresholds.isFailing(rate);
    }

    private static boolean isSignificant(ResponseRate rate) {
        return rate.perSecond() >= RegionResponseRates.MIN_REQUESTS_PER_SECOND;
    }

    /** Returns the rate of each other region in which the cluster has a serving node. */
    private static Stream<ResponseRate> ratesElsewhere(RegionId region, ClusterSnapshot cluster, TrafficRates traffic) {
        Map<RegionId, ResponseRate> rates =
                traffic.byErrorSource(cluster.cluster().id());
        return cluster.nodes().stream()
                .filter(node -> !node.region().equals(region) && cluster.serves(node))
                .map(Node::region)
                .distinct()
                .map(other -> rates.getOrDefault(other, ResponseRate.NONE));
    }

    /** Returns since when a quorum has found enough of the cluster's nodes in the region unhealthy, if it does. */
    private static Optional<Instant> downSince(RegionId region, ClusterSnapshot cluster, Thresholds thresholds) {
        List<Node> nodes = cluster.nodes().stream()
                .filter(node -> node.region().equals(region) && RegionHealth.isExpectedToServe(cluster, node))
                .toList();
        List<Instant> down = nodes.stream()
                .flatMap(node -> cluster.healthOf(node.id()).stream())
                .filter(health -> health.status() == HealthStatus.UNHEALTHY)
                .map(NodeHealth::since)
                .sorted()
                .toList();
        return RegionHealth.reachedAt(down, thresholds.downCount(nodes.size()));
    }

    private static boolean causesPanic(RegionId region, ClusterSnapshot cluster, int panicThreshold) {
        List<Node> inService =
                cluster.nodes().stream().filter(cluster::isInService).toList();
        List<Node> elsewhere =
                inService.stream().filter(node -> !node.region().equals(region)).toList();
        return isBelow(panicThreshold, inService, cluster) && !isBelow(panicThreshold, elsewhere, cluster);
    }

    private static boolean isBelow(int panicThreshold, List<Node> nodes, ClusterSnapshot cluster) {
        return nodes.stream().filter(cluster::takesTraffic).count() * 100 < (long) panicThreshold * nodes.size();
    }

    private Optional<Decision> decide() {
        Optional<RoutingControl> control =
                control(RoutingControlId.of(region, cluster.cluster().id()));
        if (ControlSetting.of(control).state() == ControlState.OFF) {
            return control.filter(ControlSetting::isClusterFailover)
                    .flatMap(this::reasonToFailBack)
                    .map(reason -> new Decision(ControlSetting.on(RoutingControl.FULL_SHARE), reason));
        }
        return failure(region, cluster, snapshot.traffic(), settings.thresholds())
                .filter(failure -> shouldFailOver(failure, control))
                .map(failure -> new Decision(ControlSetting.OFF, failure.reason()));
    }

    private Optional<RoutingControl> control(RoutingControlId id) {
        return snapshot.controls().stream()
                .filter(control -> control.id().equals(id))
                .findFirst();
    }

    private boolean isRegionOff() {
        return ControlSetting.of(control(RoutingControlId.of(region))).state() == ControlState.OFF;
    }

    private boolean shouldFailOver(Failure failure, Optional<RoutingControl> control) {
        Instant since = failure.since().orElse(snapshot.failingSince());
        boolean wasTurnedOnByOperator = Stream.concat(control.stream(), control(RoutingControlId.of(region)).stream())
                .anyMatch(each -> !isAutomatic(each) && each.toggledAt().isAfter(since));
        if (isRegionOff() || wasTurnedOnByOperator || (failure.since().isEmpty() && !mayDoBetterElsewhere())) {
            return false;
        }
        if (snapshot.deploying() && !hasElapsed(since, DEPLOYMENT_GRACE_PERIOD)) {
            return false;
        }
        boolean hasJustFailedBack = control.filter(
                        each -> isAutomatic(each) && !hasElapsed(each.toggledAt(), settings.hold()))
                .isPresent();
        return hasJustFailedBack || hasElapsed(since, settings.failedAfter());
    }

    /**
     * A standby region has no traffic to compare with, so only a failover can show whether it does better. One that did
     * not is not tried again within the stabilization window, or a cluster that fails everywhere would oscillate.
     */
    private boolean mayDoBetterElsewhere() {
        boolean isKnown = ratesElsewhere(region, cluster, snapshot.traffic())
                .anyMatch(rate -> isSignificant(rate) && settings.thresholds().isAcceptable(rate));
        boolean wasTried = snapshot.controls().stream()
                .filter(control -> control.id()
                        .cluster()
                        .equals(Optional.of(cluster.cluster().id())))
                .anyMatch(control -> control.reason().equals(Optional.of(FAILS_ELSEWHERE))
                        && !hasElapsed(control.toggledAt(), settings.stabilizationWindow()));
        return isKnown || (!wasTried && snapshot.traffic().coverage() != TrafficRates.Coverage.INCOMPLETE);
    }

    private Optional<String> reasonToFailBack(RoutingControl control) {
        if (isRegionOff()) {
            return Optional.of("the entire region is off, and its failback includes this cluster");
        }
        boolean canServe = cluster.nodes().stream()
                .anyMatch(node -> node.region().equals(region) && cluster.couldTakeTraffic(node));
        List<ResponseRate> elsewhere =
                ratesElsewhere(region, cluster, snapshot.traffic()).toList();
        if (canServe && elsewhere.stream().allMatch(rate -> hasErrors(rate, settings.thresholds()))) {
            return Optional.of(elsewhere.isEmpty() ? "no other region can serve the cluster" : FAILS_ELSEWHERE);
        }
        boolean hasRecovered = hasElapsed(control.toggledAt(), settings.stabilizationWindow())
                && downSince(region, cluster, settings.thresholds()).isEmpty();
        return hasRecovered ? Optional.of("the stabilization window has passed") : Optional.empty();
    }

    private static boolean isAutomatic(RoutingControl control) {
        return control.changedBy().equals(ControlSetting.AUTOMATIC_ACTOR);
    }

    private boolean hasElapsed(Instant since, Duration duration) {
        return !snapshot.now().isBefore(since.plus(duration));
    }
}
