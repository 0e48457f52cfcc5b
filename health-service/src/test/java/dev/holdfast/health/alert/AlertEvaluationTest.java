package dev.holdfast.health.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.StoredFormat;
import dev.holdfast.health.alert.decision.Alert;
import dev.holdfast.health.alert.decision.AlertRule;
import dev.holdfast.health.alert.decision.Silence;
import dev.holdfast.health.alert.state.AlertResources;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Severity;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.model.traffic.Route;
import dev.holdfast.platform.snapshot.ControlPlaneSnapshot;
import dev.holdfast.platform.store.ReplicaReports;
import dev.holdfast.platform.store.ReplicaReports.Report;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class AlertEvaluationTest {

    private final AlertFixture world = new AlertFixture();
    private final List<Node> shop = world.declare("shop", List.of("east", "east", "east", "east"));

    @Test
    void firesAfterPendingPeriodAndResolvesAfterRecovery() {
        world.setHealth(shop.subList(0, 1), HealthStatus.UNHEALTHY);
        world.run(30);
        assertThat(world.firing()).isEmpty();

        world.run(10);
        assertThat(world.firing()).singleElement().satisfies(alert -> {
            assertThat(alert.summary())
                    .isEqualTo("Node shop-0 of cluster shop is down. shop-0 at 127.0.0.1:8081: test.");
            assertThat(alert.labels()).isEqualTo(Map.of("region", "east", "cluster", "shop", "node", "shop-0"));
        });
        assertThat(world.meters
                        .get("holdfast.alerts.firing")
                        .tags("rule", "node_down", "severity", "warning")
                        .gauge()
                        .value())
                .isEqualTo(1);

        world.setHealth(shop, HealthStatus.HEALTHY);
        world.run(15);
        assertThat(world.firing()).isEmpty();
        assertThat(world.resolved()).hasSize(1);
    }

    @Test
    void saysThatMaintenanceAndNotARecoveryHasEndedAnAlert() {
        fail(shop.subList(0, 1), 60);
        world.change(change ->
                change.put(change.node(shop.getFirst().id()).orElseThrow().withAdminState(AdminState.MAINTENANCE)));
        world.run(30);

        assertThat(world.store.<List<JournalEvent>>read(
                        view -> view.eventsAfter(Revision.NONE, 1000).orElseThrow()))
                .extracting(event -> event.entry().message())
                .anyMatch(message -> message.endsWith(
                        "because node shop-0 was taken out of service (MAINTENANCE); it is still unhealthy."));
    }

    /** A failover-service that has just started does not know yet whether the gateway is lost. */
    @Test
    void keepsTheAlertOfALostGatewayWhileItsReporterRestarts() {
        world.report(Signal.of(
                AlertType.CONTROL_PLANE_DEGRADED, Map.of(Signal.COMPONENT, "gateway-a-9000"), Optional.of("Lost.")));
        world.run(100);
        world.report();
        world.run(120);

        assertThat(world.firingRules()).containsExactly(AlertType.CONTROL_PLANE_DEGRADED);
    }

    @Test
    void hibernationEndsTheAlertsOfTheClusterAndItsRegion() {
        ClusterId id = new ClusterId("shop");
        world.report(Signal.of(AlertType.BACKUP_FAILING, Signal.labelsOf(id), Optional.of("No agent responds.")));
        fail(shop, 3600);
        assertThat(world.firingRules()).contains(AlertType.REGION_DOWN, AlertType.BACKUP_FAILING);

        world.change(change -> change.put(new Cluster(
                id,
                PostgresClusterSpec.DEFAULT.withHibernated(true),
                change.cluster(id).orElseThrow().version())));
        world.run(600);

        assertThat(world.firing()).isEmpty();
    }

    @Test
    void shortFailuresDoNotAddUpAndShortRecoveriesDoNotResolve() {
        for (int i = 0; i < 5; i++) {
            fail(shop.subList(0, 1), 20);
            recover(shop, 5);
        }
        assertThat(world.firing()).isEmpty();

        for (int i = 0; i < 5; i++) {
            fail(shop.subList(0, 1), 40);
            recover(shop, 5);
        }
        assertThat(world.firing()).hasSize(1);
        assertThat(world.resolved()).isEmpty();
    }

    @Test
    void gradualLossAndRecoveryOfRegionIsOneAlert() {
        List<Node> west = new ArrayList<>();
        for (int cluster = 0; cluster < 10; cluster++) {
            List<String> regions = new ArrayList<>(Collections.nCopies(10, "west"));
            // Even clusters lose their redundancy, and odd ones all of their nodes.
            regions.addAll(cluster % 2 == 0 ? List.of("east") : List.of());
            west.addAll(world.declare("c" + cluster, regions).subList(0, 10));
        }
        for (int i = 0; i < 100; i += 20) {
            fail(west.subList(i, i + 20), 5);
        }
        world.run(180);
        assertThat(world.firing())
                .extracting(Alert::summary)
                .containsExactly("100 of 100 nodes in region west are down.");

        for (int i = 0; i < 100; i += 10) {
            recover(west.subList(i, i + 10), 30);
        }
        assertThat(world.firing()).isEmpty();
        assertThat(world.resolved()).extracting(Alert::rule).containsExactly(AlertType.REGION_DOWN);
    }

    @Test
    void regionWhoseVerdictsTakeMinutesIsOneAlert() {
        List<Node> west = world.declare("web", Collections.nCopies(100, "west"));
        for (int i = 0; i < 100; i += 8) {
            fail(west.subList(i, Math.min(i + 8, 100)), 10);
        }
        world.run(60);

        assertThat(world.firingRules()).containsExactly(AlertType.REGION_DOWN);
    }

    @Test
    void nodesFireOnceFailureStopsSpreading() {
        List<Node> west = world.declare("web", Collections.nCopies(10, "west"));
        fail(west.subList(0, 2), 20);
        fail(west.subList(2, 3), 20);
        assertThat(world.firing()).isEmpty();

        world.run(20);
        assertThat(world.firingRules()).hasSize(3).containsOnly(AlertType.NODE_DOWN);
    }

    @Test
    void flappingNodesDelayWarningsOnlyUntilTimeoutAndNeverCriticalAlerts() {
        List<Node> web = new ArrayList<>(world.declare("web", Collections.nCopies(8, "west")));
        fail(world.declare("api", List.of("west")), 0);
        fail(web.subList(0, 1), 0);
        for (int seconds = 20; seconds <= 240; seconds += 20) {
            fail(web.subList(1, 2), 20);
            world.setHealth(web.subList(1, 2), HealthStatus.HEALTHY);
            Collections.swap(web, 1, 2);
            if (seconds == 40 || seconds == 200) {
                assertThat(world.firingRules()).containsExactly(AlertType.CLUSTER_DOWN);
            }
        }

        assertThat(world.firingRules()).containsExactly(AlertType.CLUSTER_DOWN, AlertType.NODE_DOWN);
    }

    @Test
    void nodeThatStaysDownAfterItsRegionRecoversFires() {
        List<Node> west = world.declare("web", Collections.nCopies(20, "west"));
        fail(west, 60);
        recover(west.subList(1, 20), 100);

        assertThat(world.firingRules()).containsExactly(AlertType.NODE_DOWN);
    }

    @Test
    void lastNodesOfRecoveringRegionGiveNoAlertsOfTheirOwn() {
        List<Node> west = world.declare("web", Collections.nCopies(100, "west"));
        fail(west, 60);
        recover(west.subList(0, 95), 50);
        recover(west.subList(95, 99), 70);
        recover(west.subList(99, 100), 20);

        assertThat(world.firing()).isEmpty();
        assertThat(world.resolved()).extracting(Alert::rule).containsExactly(AlertType.REGION_DOWN);
    }

    @Test
    void regionThatRecoversOnlyPartlyStopsSuppressing() {
        List<Node> west = world.declare("web", Collections.nCopies(5, "west"));
        fail(west, 60);
        recover(west.subList(1, 5), 360);

        assertThat(world.firingRules()).containsExactly(AlertType.NODE_DOWN);
    }

    @Test
    void clusterIsDownWithoutItsSynchronousStandbys() {
        SyncQuorum quorum =
                new SyncQuorum(1, Set.of(shop.get(1).id(), shop.get(2).id()));
        PrimaryRecord steady = PrimaryRecord.initial(shop.getFirst().id(), 1, quorum, world.now);
        world.change(change ->
                change.put(new ClusterPrimary(new ClusterId("shop"), steady, Optional.empty(), Revision.NONE)));
        fail(shop.subList(1, 2), 40);
        assertThat(world.firingRules()).containsExactly(AlertType.NODE_DOWN);

        fail(shop.subList(2, 3), 40);
        assertThat(world.firingRules()).containsExactly(AlertType.NODE_DOWN, AlertType.CLUSTER_DOWN);
    }

    @Test
    void disablingFailedNodesDoesNotResolveClusterOutage() {
        List<Node> web = world.declare("web", List.of("east"));
        fail(web, 40);
        world.change(change -> change.put(web.getFirst().withAdminState(AdminState.MAINTENANCE)));
        world.run(60);

        assertThat(world.firingRules()).containsExactly(AlertType.CLUSTER_DOWN);
    }

    static Stream<Named<UnaryOperator<Node>>> waysOutOfService() {
        return Stream.of(
                Named.of("drained", node -> node.withAdminState(AdminState.DRAINING)),
                Named.of("joining", node -> node.withSynchronizedIn(Optional.empty())),
                Named.of("without weight", node -> node.withWeight(0)));
    }

    @ParameterizedTest
    @MethodSource("waysOutOfService")
    void routedClusterIsDownWithoutAServingNode(UnaryOperator<Node> takeOut) {
        List<Node> serving = serveShop();
        world.change(
                change -> change.putNodes(serving.stream().skip(1).map(takeOut).toList()));
        world.run(60);
        assertThat(world.firing()).isEmpty();

        world.change(change -> change.put(takeOut.apply(serving.getFirst())));
        world.run(40);

        assertThat(world.firingRules()).containsExactly(AlertType.CLUSTER_DOWN);
    }

    @Test
    void clusterIsDownIfItsRoutesSelectNoNode() {
        serveShop();
        changeShop(settings -> settings.withRoutes(List.of(new Route("*", "/").withNodes(Map.of("color", "blue")))));
        world.run(40);

        assertThat(world.firing())
                .extracting(Alert::summary)
                .containsExactly("Cluster shop cannot serve requests; no serving node has the labels of a route.");
    }

    @Test
    void clusterWithoutNodesIsDownUntilItsRoutesNeedNone() {
        serveShop();
        world.change(change -> {
            change.deleteNodes(shop.stream().map(Node::id).toList());
            return true;
        });
        world.run(40);
        assertThat(world.firing())
                .extracting(Alert::summary)
                .containsExactly("Cluster shop cannot serve requests; it has no nodes.");

        changeShop(settings -> settings.withRoutes(List.of()));
        world.run(15);
        assertThat(world.firing()).isEmpty();
    }

    /** Gives the cluster a route, and returns its nodes after they have joined. */
    private List<Node> serveShop() {
        changeShop(settings -> settings.withRoutes(List.of(new Route("*", "/"))));
        return world.change(change -> change.putNodes(shop.stream()
                .map(node -> node.withSynchronizedIn(Optional.of(0L)))
                .toList()));
    }

    private void changeShop(UnaryOperator<HttpClusterSpec> update) {
        world.change(change -> {
            Cluster before = change.cluster(new ClusterId("shop")).orElseThrow();
            return change.put(new Cluster(before.id(), update.apply(StoreFixtures.httpSpec(before)), before.version()));
        });
    }

    @Test
    void alertWithoutSignalResolvesOnlyIfItsRuleNoLongerApplies() {
        Map<String, String> cluster = Signal.labelsOf(new ClusterId("shop"));
        world.report(
                new Signal(AlertType.BACKUP_STALE, cluster, 24, "stale"),
                new Signal(AlertType.CERTIFICATE_EXPIRING, Signal.labelsOf(shop.get(0)), 1, "not seen again"),
                new Signal(AlertType.CERTIFICATE_EXPIRING, Signal.labelsOf(shop.get(1)), 1, "TLS was turned off"),
                Signal.of(AlertType.DRILL_OBJECTIVE_MISSED, Map.of(Signal.PLAN, "deleted"), Optional.of("missed")));
        world.run(70);
        assertThat(world.firing()).hasSize(4);

        world.setHealth(shop.subList(0, 1), HealthStatus.UNKNOWN);
        world.report();
        world.run(600);

        assertThat(world.firing()).extracting(Alert::summary).containsExactly("not seen again");
    }

    @Test
    void deploymentAlertsOutlastRegionServiceButNotTheApplication() {
        List<Signal> signals = Stream.of(AlertType.DEPLOYMENT_FAILED, AlertType.DEPLOYMENT_STALLED)
                .map(rule -> Signal.of(rule, Signal.labelsOf(new ClusterId("shop")), Optional.of("shop-2")))
                .toList();
        world.publish("region", new Report("region-service", signals, List.of()));
        world.run(10);
        assertThat(world.firing()).hasSize(2);

        world.reports.remove("region");
        world.run(600);
        assertThat(world.firingRules()).contains(AlertType.DEPLOYMENT_FAILED, AlertType.DEPLOYMENT_STALLED);

        world.publish("region", new Report("region-service", List.of(), List.of()));
        world.run(200);
        assertThat(world.firing()).isEmpty();
    }

    @Test
    void alertsOfComponentsOutlastTheirReporter() {
        world.report(
                Signal.of(AlertType.CONTROL_PLANE_DEGRADED, Map.of(Signal.COMPONENT, "store"), Optional.of("store")),
                Signal.of(
                        AlertType.CLUSTER_DOWN,
                        Map.of(Signal.CLUSTER, "shop", Signal.COMPONENT, "pgbouncer"),
                        Optional.of("pooler")));
        world.run(100);

        world.reports.remove("failover");
        world.run(600);
        assertThat(world.firing()).extracting(Alert::summary).contains("store", "pooler");

        world.report();
        world.run(200);
        assertThat(world.firing()).isEmpty();
    }

    @Test
    void silenceEndsWhileReporterIsDown() {
        world.silence(Map.of(Signal.NODE, "shop-0"), Duration.ofSeconds(100));
        world.report(disk(95));
        world.run(70);
        world.reports.remove("failover");
        world.run(40);

        assertThat(world.firing().getFirst().releasedAt()).isPresent();
    }

    @Test
    void flappingRegionDoesNotHideItsNodes() {
        List<Node> west = world.declare("web", Collections.nCopies(8, "west"));
        for (int i = 0; i < 5; i++) {
            fail(west.subList(0, 6), 5);
            recover(west.subList(5, 6), 5);
        }

        assertThat(world.firingRules()).containsOnly(AlertType.NODE_DOWN).hasSize(5);
    }

    @Test
    void regionDoesNotSuppressOutageOfClusterThatSpansRegions() {
        List<Node> web = world.declare("web", List.of("west", "east"));
        fail(web, 90);

        assertThat(world.firingRules()).containsExactly(AlertType.REGION_DOWN, AlertType.CLUSTER_DOWN);
    }

    @Test
    void reportsLostRedundancyButNotNodesInMaintenance() {
        world.change(change -> change.putNodes(shop.subList(0, 2).stream()
                .map(node -> node.withAdminState(AdminState.MAINTENANCE))
                .toList()));
        fail(shop.subList(0, 2), 90);
        assertThat(world.firing()).isEmpty();

        fail(shop.subList(2, 3), 90);
        assertThat(world.firingRules()).containsExactly(AlertType.NODE_DOWN, AlertType.REDUNDANCY_LOST);
    }

    @Test
    void blockedFailoverSuppressesFailoverNotReady() {
        ClusterId id = new ClusterId("shop");
        PrimaryRecord blocked = PrimaryRecord.initial(shop.getFirst().id(), 1, SyncQuorum.NONE, world.now)
                .transitionTo(
                        FailoverPhase.BLOCKED,
                        world.now,
                        Optional.of(new Rejection(Rejection.Code.TOO_FEW_STANDBYS, "no standby responds")));
        world.change(change -> change.put(new ClusterPrimary(id, blocked, Optional.empty(), Revision.NONE)));
        world.report(Signal.of(AlertType.FAILOVER_NOT_READY, Signal.labelsOf(id), Optional.of("not ready")));
        world.run(180);

        assertThat(world.firing())
                .extracting(Alert::summary)
                .singleElement()
                .asString()
                .startsWith("Failover of cluster shop is blocked: no standby responds. Start or resume the agents")
                .doesNotContain("allowDataLoss");
    }

    @Test
    void losingObserversFiresAndResolvesNothing() {
        fail(shop.subList(0, 1), 40);
        world.liveObservers = 1;
        world.setHealth(shop, HealthStatus.UNKNOWN);
        world.run(180);
        assertThat(world.firingRules()).containsExactly(AlertType.NODE_DOWN, AlertType.NO_OBSERVER_QUORUM);

        world.liveObservers = 2;
        world.run(120);
        assertThat(world.firingRules()).containsExactly(AlertType.NODE_DOWN, AlertType.CONTROL_PLANE_DEGRADED);
    }

    @Test
    void alertOutlastsItsReporterAndItsSignal() {
        world.report(disk(90));
        world.run(70);
        world.reports.remove("failover");
        world.run(600);
        assertThat(world.firingRules()).containsExactly(AlertType.DISK_SPACE_LOW, AlertType.CONTROL_PLANE_DEGRADED);

        world.report();
        world.run(600);
        assertThat(world.firingRules()).containsExactly(AlertType.DISK_SPACE_LOW);
        world.report(disk(50));
        world.run(15);
        assertThat(world.firing()).isEmpty();
    }

    @Test
    void deletingNodeResolvesAlertThatIsStillReported() {
        world.report(disk(95));
        world.run(70);
        world.change(change -> {
            change.delete(shop.getFirst().id());
            return true;
        });
        world.run(15);

        assertThat(world.resolved()).extracting(Alert::rule).containsExactly(AlertType.DISK_SPACE_LOW);
    }

    @Test
    void appliesChangedRule() {
        world.report(disk(80));
        world.run(120);
        assertThat(world.firing()).isEmpty();

        AlertRule rule = world.change(change -> change.put(
                AlertResources.RULE,
                AlertRule.defaultOf(AlertType.DISK_SPACE_LOW)
                        .withThreshold(80)
                        .withSeverity(Severity.WARNING)
                        .withPendingPeriod(Duration.ZERO)));
        world.run(5);
        assertThat(world.firing()).extracting(Alert::severity).containsExactly(Severity.WARNING);

        world.change(change -> change.put(AlertResources.RULE, rule.withEnabled(false)));
        world.run(5);
        assertThat(world.firing()).isEmpty();
    }

    @Test
    void certificateFiresIfAnyObserverSeesFewDaysLeft() {
        Map<String, String> node = Map.of(Signal.NODE, "shop-0");
        world.report(new Signal(AlertType.CERTIFICATE_EXPIRING, node, 14, "later"));
        world.run(70);
        assertThat(world.firing()).isEmpty();

        world.publish(
                "health",
                new ReplicaReports.Report(
                        "health-service",
                        List.of(new Signal(AlertType.CERTIFICATE_EXPIRING, node, 13, "soon")),
                        List.of()));
        world.run(70);
        assertThat(world.firing()).extracting(Alert::labels).containsExactly(Signal.labelsOf(shop.getFirst()));
    }

    @Test
    void limitsAlertsPerTransaction() {
        List<Node> web = world.declare("web", Collections.nCopies(200, "east"));
        fail(web.subList(0, 70), 35);
        assertThat(world.firing()).hasSize(AlertWriter.MAX_CHANGES);

        world.run(5);
        assertThat(world.firing()).hasSize(70);
    }

    @Test
    void firesResolvesAndPrunesManyAlertsOnDistantStore() {
        List<Node> web = world.declare("web", Collections.nCopies(200, "east"));
        world.setHealth(web.subList(0, 70), HealthStatus.UNHEALTHY);
        runOnDistantStore(45);
        assertThat(world.firing()).hasSize(70);

        world.setHealth(web, HealthStatus.HEALTHY);
        runOnDistantStore(30);
        assertThat(world.resolved()).hasSize(70);

        world.now = world.now.plus(AlertWriter.HISTORY);
        world.setHealth(web.subList(0, 1), HealthStatus.UNHEALTHY);
        runOnDistantStore(45);
        assertThat(world.resolved()).isEmpty();
    }

    private void runOnDistantStore(int seconds) {
        world.store.setDistant(true);
        world.run(seconds);
        world.store.setDistant(false);
    }

    @Test
    void prunesOldHistory() {
        fail(shop.subList(0, 1), 40);
        recover(shop, 15);
        world.now = world.now.plus(AlertWriter.HISTORY);
        fail(shop.subList(1, 2), 45);

        assertThat(world.firing()).hasSize(1);
        assertThat(world.resolved()).isEmpty();
    }

    @Test
    void controlPlaneSnapshotHasSilencesButNoAlerts() {
        fail(shop.subList(0, 2), 40);
        recover(shop.subList(0, 1), 15);
        world.silence(Map.of(Signal.NODE, "shop-3"), Duration.ofHours(1));

        assertThat(world.store
                        .<ControlPlaneSnapshot>read(ControlPlaneSnapshot::of)
                        .resources())
                .extracting(resource -> resource.id().kind())
                .containsExactly("silence");
    }

    @Test
    void everyRuleHasRunbookAndIsDocumented() {
        for (AlertType rule : AlertType.values()) {
            assertThat(Path.of("../docs", rule.runbookPath())).exists();
            assertThat(Path.of("../docs/guides/alerts.md"))
                    .content()
                    .contains("[`" + rule + "`](../" + rule.runbookPath() + ")");
        }
    }

    @Test
    void storedFormatsAreUnchanged() {
        StoredFormat.verify(
                "alerts",
                Map.of(
                        "firing-alert", Alert.class,
                        "resolved-alert", AlertResources.ResolvedAlert.class,
                        "alert-rule", AlertRule.class,
                        "silence", Silence.class));
    }

    private Signal disk(int percent) {
        return new Signal(AlertType.DISK_SPACE_LOW, Signal.labelsOf(shop.getFirst()), percent, "full");
    }

    private void fail(List<Node> nodes, int seconds) {
        world.setHealth(nodes, HealthStatus.UNHEALTHY);
        world.run(seconds);
    }

    private void recover(List<Node> nodes, int seconds) {
        world.setHealth(nodes, HealthStatus.HEALTHY);
        world.run(seconds);
    }
}
