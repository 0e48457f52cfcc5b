package dev.holdfast.model;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.model.health.ProbeOutcome;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.policy.WebhookSettings;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.Region;
import dev.holdfast.model.topology.WebhookClusterSpec;
import dev.holdfast.model.traffic.Route;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Minimal valid values that have not been stored. */
public final class StoreFixtures {

    public static final Instant SOME_TIME = Instant.parse("2026-01-02T03:04:05.123456Z");

    private StoreFixtures() {}

    public static JournalEntry entry(EventType type) {
        return JournalEntry.of(type, "tester", "something happened");
    }

    public static Region region(String id, String... zones) {
        return new Region(
                new RegionId(id),
                "Region " + id,
                Arrays.stream(zones).map(ZoneId::new).toList(),
                Map.of("provider", "here"),
                Revision.NONE);
    }

    public static Cluster cluster(String id) {
        ClusterSpec settings = HttpClusterSpec.DEFAULT
                .with()
                .routes(List.of(new Route("shop.example", "/" + id)))
                .drainTimeout(Duration.ofMillis(1_500))
                .build();
        return new Cluster(new ClusterId(id), settings, Revision.NONE);
    }

    /** Returns the spec of a cluster of type {@code HTTP}. */
    public static HttpClusterSpec httpSpec(Cluster cluster) {
        return (HttpClusterSpec) cluster.spec();
    }

    /** Returns a cluster of type {@code WEBHOOK} that has all other fields of {@code base}. */
    public static WebhookClusterSpec withWebhook(HttpClusterSpec base, WebhookSettings webhook) {
        return new WebhookClusterSpec(
                base.id(),
                webhook,
                base.routes(),
                base.protocol(),
                base.tls(),
                base.check(),
                base.balancing(),
                base.retries(),
                base.ejection(),
                base.limits(),
                base.cache(),
                base.mirror(),
                base.drainTimeout(),
                base.synchronization(),
                base.restart(),
                base.spares(),
                base.publish(),
                base.labels(),
                base.availability(),
                base.nodes());
    }

    public static Node node(String id, String cluster, String region, String zone) {
        return new Node(
                new NodeId(id),
                new ClusterId(cluster),
                new RegionId(region),
                new ZoneId(zone),
                new Endpoint("127.0.0.1", 8081),
                Node.DEFAULT_WEIGHT,
                FailoverTraits.DEFAULT,
                Map.of("rack", "r1"),
                AdminState.ENABLED,
                Optional.empty(),
                Revision.NONE);
    }

    /** Returns a routing control that is off and has not been stored before. */
    public static RoutingControl disabledControl(String id) {
        return new RoutingControl(
                new RoutingControlId(id),
                ControlState.OFF,
                RoutingControl.FULL_SHARE,
                SOME_TIME,
                SOME_TIME,
                "tester",
                Optional.empty(),
                Revision.NONE);
    }

    public static NodeHealth healthy(String node) {
        return new NodeHealth(
                new NodeId(node),
                HealthStatus.HEALTHY,
                Optional.of(HealthStatus.HEALTHY),
                0,
                SOME_TIME,
                "2 of 3 observers: UP",
                Revision.NONE,
                false);
    }

    public static NodeOpinion opinion(String observer, String node, Opinion opinion) {
        ProbeResult evidence = new ProbeResult(
                opinion == Opinion.UP ? ProbeOutcome.SUCCESS : ProbeOutcome.TIMEOUT,
                SOME_TIME,
                Duration.ofNanos(1_234_567),
                "probe detail");
        boolean up = opinion == Opinion.UP;
        List<Instant> falls = up ? List.of() : List.of(SOME_TIME, SOME_TIME.plusNanos(1));
        Duration failedFor = up ? Duration.ZERO : Duration.ofMillis(750);
        return new NodeOpinion(
                new ObserverId(observer), new NodeId(node), opinion, SOME_TIME, evidence, falls, failedFor);
    }
}
