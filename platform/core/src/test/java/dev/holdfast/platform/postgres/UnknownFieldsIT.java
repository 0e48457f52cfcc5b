package dev.holdfast.platform.postgres;

import static dev.holdfast.model.StoreFixtures.SOME_TIME;
import static dev.holdfast.model.StoreFixtures.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.LaterVersion;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.Hold;
import dev.holdfast.model.replication.HookRuns;
import dev.holdfast.model.replication.PendingSpareWork;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.ScheduledSwitchover;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.traffic.Priority;
import dev.holdfast.model.traffic.Route;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.EncryptionKeys;
import dev.holdfast.platform.store.ResourceType;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationState;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.OperationSubject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Tests that every kind of write preserves the fields that a later version stored, also in encrypted columns. */
@Timeout(120)
class UnknownFieldsIT {

    private static final String KEY = "key-0123456789abcdef0123456789abcdef";
    private static final ClusterId SHOP = new ClusterId("shop");
    private static final NodeId NODE = new NodeId("a");
    private static final OperationId OPERATION = new OperationId(new UUID(0, 1));

    record Note(String text, Revision version) {
        static final ResourceType<Note> TYPE = ResourceType.of(
                "note",
                Note.class,
                _ -> List.of("only"),
                Note::version,
                (note, version) -> new Note(note.text(), version));
    }

    private record Column(String table, String name, Class<?> type) {
        boolean isEncrypted() {
            return ColumnCipher.COLUMNS.contains(new ColumnCipher.Column(table, name, "jsonb"));
        }
    }

    private static final List<Column> COLUMNS = List.of(
            new Column("cluster", "settings", ClusterSpec.class),
            new Column("node", "failover", FailoverTraits.class),
            new Column("cluster_primary", "record", PrimaryRecord.class),
            new Column("cluster_primary", "paused", ClusterPrimary.Pause.class),
            new Column("cluster_primary", "scheduled", ScheduledSwitchover.class),
            new Column("cluster_primary", "hooks", HookRuns.class),
            new Column("cluster_primary", "holds", Hold[].class),
            new Column("cluster_spares", "active", ClusterSpares.Activation[].class),
            new Column("cluster_spares", "failing", ClusterSpares.FailingNode[].class),
            new Column("cluster_spares", "paused", ClusterPrimary.Pause.class),
            new Column("cluster_spares", "pending_work", PendingSpareWork.class),
            new Column("routing_control", "control", RoutingControl.class),
            new Column("operation", "steps", OperationStep[].class),
            new Column("resource", "document", Note.class));

    private final PostgresForTests.Database database = PostgresForTests.freshDatabase();
    private final JdbcClient jdbc =
            JdbcClient.create(new DriverManagerDataSource(database.url(), database.username(), database.password()));
    private final EncryptionKeys keys = new EncryptionKeys(List.of(KEY));
    private final ColumnCipher cipher =
            new ColumnCipher(keys, keys.fingerprints().getFirst());

    @Test
    void rewritesPreserveUnknownFields() {
        try (PostgresStoreFixture fixture = PostgresStoreFixture.open(database)) {
            ClusterStateStore store = fixture.replica(KEY).store();
            store.change(UnknownFieldsIT::create);
            Map<Column, Integer> added = new HashMap<>();
            COLUMNS.forEach(column -> added.put(column, addFields(column)));

            Operation operation = store.change(UnknownFieldsIT::rewrite);

            assertThat(operation.steps().getFirst().detail()).isEqualTo("started");
            assertThat(store.<List<Note>>read(view -> view.resources(Note.TYPE)))
                    .extracting(Note::text)
                    .containsExactly("second");
            assertThat(COLUMNS).allSatisfy(column -> {
                assertThat(LaterVersion.countFields(cipher.decrypt(read(column))))
                        .isPositive()
                        .isEqualTo(added.get(column));
                assertThat(read(column).startsWith(cipher.activePrefix())).isEqualTo(column.isEncrypted());
            });
        }
    }

    private static Operation create(StateChange change) {
        change.record(entry(EventType.CLUSTER_DECLARED));
        change.put(StoreFixtures.region("eu", "z"));
        change.put(StoreFixtures.cluster(SHOP.value()));
        change.put(StoreFixtures.node(NODE.value(), SHOP.value(), "eu", "z"));
        Optional<ClusterPrimary.Pause> pause = Optional.of(new ClusterPrimary.Pause("tester", "why", SOME_TIME));
        change.put(new ClusterPrimary(
                SHOP,
                PrimaryRecord.initial(NODE, 1, SyncQuorum.NONE, SOME_TIME),
                pause,
                Optional.of(
                        new ScheduledSwitchover(SOME_TIME, NODE, Optional.empty(), "tester", "why", Optional.empty())),
                HookRuns.NONE,
                Optional.empty(),
                List.of(new Hold(Hold.Type.KEEP_PRIMARY, "7", "why")),
                Revision.NONE));
        change.put(ClusterSpares.none(SHOP)
                .withActive(List.of(new ClusterSpares.Activation(NODE, SOME_TIME, Optional.empty())))
                .withFailing(List.of(new ClusterSpares.FailingNode(NODE, SOME_TIME)))
                .withPaused(pause));
        change.putRoutingControls(List.of(StoreFixtures.disabledControl("eu")));
        change.put(Note.TYPE, new Note("first", Revision.NONE));
        return change.put(new Operation(
                OPERATION,
                "RESTORE",
                OperationSubject.of(SHOP, Optional.empty()),
                List.of(),
                Optional.empty(),
                OperationState.RUNNING,
                Map.of(),
                List.of(OperationStep.pending("stage", "restore", Optional.empty(), Map.of(), List.of())),
                "tester",
                change.now(),
                Optional.empty(),
                Optional.empty(),
                Revision.NONE));
    }

    private static Operation rewrite(StateChange change) {
        change.record(entry(EventType.CLUSTER_DECLARED));
        Cluster cluster = change.cluster(SHOP).orElseThrow();
        HttpClusterSpec spec = (HttpClusterSpec) cluster.spec();
        change.put(cluster.withSpec(spec.withRoutes(
                List.of(new Route("new.example", "/"), spec.routes().getFirst().withPriority(Priority.HIGH)))));
        change.putNodes(List.of(change.put(change.node(NODE).orElseThrow())));
        ClusterPrimary primary = change.primary(SHOP).orElseThrow();
        change.put(primary.with(primary.record().withSince(change.now())));
        change.put(change.spares(SHOP).orElseThrow());
        change.putRoutingControls(change.routingControls());
        change.put(
                Note.TYPE,
                new Note(
                        "second",
                        change.resource(Note.TYPE, "only").orElseThrow().version()));
        Operation operation = change.operation(OPERATION).orElseThrow();
        OperationStep step = operation.steps().getFirst().running(change.now(), false, "started");
        return change.put(operation.with(OperationState.RUNNING, List.of(step)));
    }

    /** Returns the number of objects that gained a field. */
    private int addFields(Column column) {
        String later = LaterVersion.write(ColumnCodec.read(cipher.decrypt(read(column)), column.type()));
        jdbc.sql("UPDATE %s SET %s = CAST(? AS jsonb)".formatted(column.table(), column.name()))
                .param(column.isEncrypted() ? cipher.encrypt(later) : later)
                .update();
        return LaterVersion.countFields(later);
    }

    private String read(Column column) {
        return jdbc.sql("SELECT %s FROM %s".formatted(column.name(), column.table()))
                .query(String.class)
                .single();
    }
}
