package dev.holdfast.failover.publication;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.publication.Publication;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.OrderNumber;
import dev.holdfast.model.replication.PostgresSettings;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Refusal;
import dev.holdfast.model.replication.Reign;
import dev.holdfast.model.replication.Synchronous;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.Redundancy;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.model.topology.ZoneId;
import dev.holdfast.model.StoreFixtures;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The cluster {@code orders} of the nodes 1 to 3 at 10.0.0.1 to 10.0.0.3, all healthy, in a store. */
public final class PublishedCluster {

    public static final ClusterId ORDERS = new ClusterId("orders");

    private final ClusterStateStore store;

    public PublishedCluster(ClusterStateStore store, Publication publish) {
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

    private static ClusterSettings settings(Optional<Publication> publish) {
        ClusterSettings plain = StoreFixtures.cluster(ORDERS.value()).settings();
        return plain.change()
                .redundancy(Redundancy.ACTIVE_PASSIVE)
                .routes(List.of())
                .postgresql(Optional.of(PostgresSettings.DEFAULT))
                .publish(publish)
                .build();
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
                id(number), status, Optional.of(status), 0, StoreFixtures.SOME_TIME, "as the test says", version);
    }

    /** Declares it anew, to be published elsewhere or nowhere. */
    public void publish(Optional<Publication> publish) {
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

    public void verdict(int number, HealthStatus status) {
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.NODE_BECAME_HEALTHY).about(ORDERS, id(number)));
            return change.put(health(
                    number, status, change.health(id(number)).orElseThrow().version()));
        });
    }

    /** Stores that the node is primary, in this epoch and phase. */
    public void primary(long epoch, int number, FailoverPhase phase) {
        primary(epoch, number, phase, phase != FailoverPhase.PROMOTING, Set.of());
    }

    public void primary(long epoch, int number, FailoverPhase phase, boolean confirmed, Set<NodeId> doubtful) {
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.PRIMARY_CHANGED).about(ORDERS));
            return change.put(new ClusterPrimary(
                    ORDERS,
                    record(epoch, number, phase, confirmed, doubtful),
                    Optional.empty(),
                    change.primary(ORDERS).map(ClusterPrimary::version).orElse(Revision.NONE)));
        });
    }

    private static PrimaryRecord record(
            long epoch, int number, FailoverPhase phase, boolean confirmed, Set<NodeId> doubtful) {
        PrimaryRecord record = PrimaryRecord.initial(id(number), 1, Synchronous.NONE, StoreFixtures.SOME_TIME);
        Reign reign = record.reign();
        return record.at(new OrderNumber(epoch, 1))
                .with(new Reign(
                        reign.primary(),
                        confirmed,
                        reign.history(),
                        reign.openedBefore(),
                        reign.opened(),
                        reign.claimed(),
                        reign.wanted(),
                        reign.wantedStep(),
                        reign.lease(),
                        reign.downSince()))
                .withDoubtful(doubtful)
                .in(
                        phase,
                        StoreFixtures.SOME_TIME,
                        phase == FailoverPhase.BLOCKED
                                ? Optional.of(new Refusal(Refusal.Code.PAUSED, "as the test says"))
                                : Optional.empty());
    }

    ClusterState.Members members() {
        return store.read(view -> view.clusterSnapshot(ORDERS).orElseThrow());
    }

    /** What the journal tells of publishing, oldest first. */
    public List<EventType> told() {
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
