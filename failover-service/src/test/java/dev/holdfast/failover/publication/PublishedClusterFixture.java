package dev.holdfast.failover.publication;

import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.publication.Publication;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.PrimaryState;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.platform.store.ClusterStateStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Stores the cluster {@code orders} with the healthy nodes 1 to 3 at 10.0.0.1 to 10.0.0.3. */
public final class PublishedClusterFixture {

    public static final ClusterId ORDERS = new ClusterId("orders");

    private final ClusterStateStore store;

    public PublishedClusterFixture(ClusterStateStore store, Publication publish) {
        this.store = store;
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.CLUSTER_DECLARED).about(ORDERS));
            if (change.region(new RegionId("eu")).isEmpty()) {
                change.put(StoreFixtures.region("eu", "a"));
            }
            change.put(new Cluster(ORDERS, settings(Optional.of(publish)), Revision.NONE));
            for (int number = 1; number <= 3; number++) {
                change.put(node(number));
                change.put(health(number, HealthStatus.HEALTHY, Revision.NONE));
            }
            return change.revision();
        });
    }

    private static ClusterSpec settings(Optional<Publication> publish) {
        return PostgresClusterSpec.DEFAULT.withPublish(publish);
    }

    public static NodeId id(int number) {
        return new NodeId("orders-" + number);
    }

    private static Node node(int number) {
        return new Node(
                id(number),
                ORDERS,
                new RegionId("eu"),
                new ZoneId("a"),
                new Endpoint("10.0.0." + number, 5432),
                1,
                new FailoverTraits(Optional.of(new Endpoint("10.0.0." + number, 8008)), 100, false),
                Map.of(),
                AdminState.ENABLED,
                Optional.of(0L),
                Revision.NONE);
    }

    private static NodeHealth health(int number, HealthStatus status, Revision version) {
        return new NodeHealth(
                id(number), status, Optional.of(status), 0, StoreFixtures.SOME_TIME, "set by the test", version, false);
    }

    /** Redeclares the cluster with another publication, or with none. */
    public void setPublication(Optional<Publication> publish) {
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.CLUSTER_DECLARED).about(ORDERS));
            return change.put(new Cluster(
                    ORDERS,
                    settings(publish),
                    change.cluster(ORDERS).orElseThrow().version()));
        });
    }

    public void delete() {
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.CLUSTER_DELETED).about(ORDERS));
            change.delete(ORDERS);
            return change.revision();
        });
    }

    public void setHealth(int number, HealthStatus status) {
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.NODE_BECAME_HEALTHY).about(ORDERS, id(number)));
            return change.put(health(
                    number, status, change.health(id(number)).orElseThrow().version()));
        });
    }

    /** Stores the node as the primary in the given epoch and phase. */
    public void setPrimary(long epoch, int number, FailoverPhase phase) {
        setPrimary(epoch, number, phase, phase != FailoverPhase.PROMOTING, Set.of());
    }

    public void setPrimary(long epoch, int number, FailoverPhase phase, boolean confirmed, Set<NodeId> pendingReinit) {
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.PRIMARY_CHANGED).about(ORDERS));
            return change.put(new ClusterPrimary(
                    ORDERS,
                    record(epoch, number, phase, confirmed, pendingReinit),
                    Optional.empty(),
                    change.primary(ORDERS).map(ClusterPrimary::version).orElse(Revision.NONE)));
        });
    }

    private static PrimaryRecord record(
            long epoch, int number, FailoverPhase phase, boolean confirmed, Set<NodeId> pendingReinit) {
        PrimaryRecord record = PrimaryRecord.initial(id(number), 1, SyncQuorum.NONE, StoreFixtures.SOME_TIME);
        PrimaryState primaryState = record.primaryState();
        return record.withFencingToken(new FencingToken(epoch, 1))
                .with(new PrimaryState(
                        primaryState.primary(),
                        confirmed,
                        primaryState.history(),
                        primaryState.previousHighestTimeline(),
                        primaryState.highestTimeline(),
                        primaryState.guaranteed(),
                        primaryState.desired(),
                        primaryState.desiredSinceStep(),
                        primaryState.lease(),
                        primaryState.downSince(),
                        primaryState.potentialStandbys()))
                .withPendingReinit(pendingReinit)
                .transitionTo(
                        phase,
                        StoreFixtures.SOME_TIME,
                        phase == FailoverPhase.BLOCKED
                                ? Optional.of(new Rejection(Rejection.Code.PAUSED, "set by the test"))
                                : Optional.empty());
    }

    ClusterState.ClusterSnapshot snapshot() {
        return store.read(view -> view.clusterSnapshot(ORDERS).orElseThrow());
    }

    /** Returns the types of the publication events in the journal, oldest first. */
    public List<EventType> publicationEvents() {
        JournalFilter all = JournalFilter.ALL;
        JournalFilter filter = new JournalFilter(
                Set.of(
                        EventType.ENDPOINTS_PUBLISHED,
                        EventType.ENDPOINTS_WITHDRAWN,
                        EventType.PUBLICATION_FAILED,
                        EventType.PUBLICATION_RECOVERED),
                all.region(),
                all.cluster(),
                all.node(),
                all.actor(),
                all.from(),
                all.to());
        List<JournalEvent> events = store.read(view -> view.journal(filter, Optional.empty(), 1000));
        return events.reversed().stream().map(event -> event.entry().type()).toList();
    }
}
