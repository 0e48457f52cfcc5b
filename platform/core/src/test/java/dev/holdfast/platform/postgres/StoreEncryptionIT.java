package dev.holdfast.platform.postgres;

import static dev.holdfast.model.StoreFixtures.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.platform.snapshot.ControlPlaneSnapshot;
import dev.holdfast.platform.store.DecryptionException;
import dev.holdfast.platform.store.EncryptionKeys;
import dev.holdfast.platform.store.IdempotencyRecord;
import dev.holdfast.platform.store.ResourceType;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.StoredResource;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationState;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.OperationSubject;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.health.contributor.Status;

/** Tests encryption at rest with replicas that have different key lists. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StoreEncryptionIT {

    private static final String OLD = "old-key-0123456789abcdef0123456789abcdef";
    private static final String NEW = "new-key-0123456789abcdef0123456789abcdef";
    private static final String SECRET = "canary";
    private static final ClusterId SHOP = new ClusterId("shop");
    private static final int NOTES = 120;

    record Note(String id, String text, Revision version) {

        static final ResourceType<Note> TYPE = ResourceType.of(
                "note",
                Note.class,
                note -> List.of(note.id()),
                Note::version,
                (note, version) -> new Note(note.id(), note.text(), version));
    }

    private final PostgresForTests.Database database = PostgresForTests.freshDatabase();
    private final PostgresStoreFixture fixture = PostgresStoreFixture.open(database);

    @BeforeEach
    void reset() throws SQLException {
        execute("TRUNCATE cluster, resource, operation, idempotency_key, replica CASCADE");
        execute("UPDATE revision_counter SET encryption_keys = DEFAULT");
    }

    @AfterAll
    void close() {
        fixture.close();
    }

    @Test
    void encryptsTheFirstWriteToANewStore() throws SQLException {
        PostgresStoreFixture.Replica replica = fixture.replica(OLD);
        writeSecrets(replica);

        assertThat(database.dump()).doesNotContain(SECRET).contains(fingerprint(OLD));
        assertThat(readSecrets(replica)).hasSize(NOTES + 5).allMatch(SECRET::equals);
    }

    @Test
    void encryptsExistingRowsOnceEveryReplicaHasTheKey() throws SQLException {
        PostgresStoreFixture.Replica plain = fixture.replica();
        PostgresStoreFixture.Replica keyed = fixture.replica(OLD);
        plain.report("a");
        keyed.report("b");
        writeSecrets(keyed);
        keyed.reencryptAll();
        assertThat(readSecrets(plain)).hasSize(NOTES + 5).allMatch(SECRET::equals);
        assertThat(database.dump()).contains(SECRET);
        assertThat(keyed.isPending()).isTrue();
        ControlPlaneSnapshot before = keyed.store().read(ControlPlaneSnapshot::of);

        execute("DELETE FROM replica WHERE id = 'a'");
        keyed.reencryptAll();

        assertThat(database.dump()).doesNotContain(SECRET);
        assertThat(keyed.isPending()).isFalse();
        assertThat(readSecrets(keyed)).hasSize(NOTES + 5).allMatch(SECRET::equals);
        ControlPlaneSnapshot after = keyed.store().read(ControlPlaneSnapshot::of);
        assertThat(after.revision()).isEqualTo(before.revision());
        assertThat(after.clusters()).isEqualTo(before.clusters());
        assertThat(after.resources()).isEqualTo(before.resources());
    }

    @Test
    void rotatesAKeyWithRollingRestarts() throws SQLException {
        PostgresStoreFixture.Replica before = fixture.replica(OLD);
        PostgresStoreFixture.Replica during = fixture.replica(NEW, OLD);
        before.report("a");
        before.reencryptAll();
        during.report("b");
        writeSecrets(during);
        during.reencryptAll();
        assertThat(readSecrets(before)).hasSize(NOTES + 5).allMatch(SECRET::equals);

        execute("DELETE FROM replica WHERE id = 'a'");
        assertThat(during.reconciler().reencrypt()).isTrue();
        assertThat(during.isPending()).isTrue();
        assertRejected(fixture.replica(NEW), OLD);
        during.reencryptAll();

        assertThat(during.isPending()).isFalse();
        assertThat(database.dump()).doesNotContain(SECRET, fingerprint(OLD));
        assertThat(readSecrets(fixture.replica(NEW))).hasSize(NOTES + 5).allMatch(SECRET::equals);
    }

    @Test
    void storeOutageDoesNotActivateAKeyThatARunningReplicaLacks() throws SQLException {
        PostgresStoreFixture.Replica before = fixture.replica(OLD);
        PostgresStoreFixture.Replica during = fixture.replica(NEW, OLD);
        writeSecrets(before);
        before.report("a");
        during.report("b");
        execute("UPDATE replica SET reported_at = now() - interval '1 min', reporting_since = now() - interval '1 h'");

        during.report("b");
        during.reencryptAll();
        assertThat(readSecrets(before)).isNotEmpty();

        execute("UPDATE replica SET reporting_since = reporting_since - interval '30 s'");
        during.report("b");
        during.reencryptAll();
        assertRejected(before, NEW);
    }

    @Test
    void reencryptionLosesNoConcurrentWrite() throws Exception {
        writeSecrets(fixture.replica(OLD));
        PostgresStoreFixture.Replica replica = fixture.replica(NEW, OLD);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<?> reencryption = threads.submit(replica::reencryptAll);
            for (int number = NOTES - 1; number >= 0; number--) {
                String id = "n" + number;
                replica.store().change(change -> {
                    change.record(entry(EventType.CLUSTER_DECLARED));
                    return change.put(
                            Note.TYPE,
                            new Note(
                                    id,
                                    "changed",
                                    change.resource(Note.TYPE, id).orElseThrow().version()));
                });
            }
            reencryption.get();
        }

        List<Note> notes = fixture.replica(NEW).store().read(view -> view.resources(Note.TYPE));
        assertThat(notes).hasSize(NOTES).extracting(Note::text).containsOnly("changed");
    }

    @Test
    void replicaWithAWrongOrMissingKeyCannotUseOrChangeTheStore() throws SQLException {
        assertThat(fixture.readiness()).isEqualTo(Status.UP);
        writeSecrets(fixture.replica(OLD));
        String before = database.dump();

        assertRejected(fixture.replica(NEW), OLD);
        assertRejected(fixture.replica(), OLD);
        try (PostgresStoreFixture service =
                PostgresStoreFixture.open(database, "holdfast.store.encryption-keys=" + NEW)) {
            assertThatThrownBy(() -> service.store().read(StateView::regions)).isInstanceOf(DecryptionException.class);
            assertThatThrownBy(() -> service.leases().acquire("primary-shop", "a", Duration.ofSeconds(5)))
                    .isInstanceOf(DecryptionException.class);
            assertThat(service.readiness()).isEqualTo(Status.OUT_OF_SERVICE);
        }

        assertThat(database.dump()).isEqualTo(before);
    }

    @Test
    void damagedValueIsAnErrorAndKeepsItsKeyRequired() throws SQLException {
        writeSecrets(fixture.replica(OLD));
        execute("UPDATE cluster SET settings = to_jsonb(overlay(settings #>> '{}' PLACING 'AAAAAAAAAAAA' FROM 61))");
        PostgresStoreFixture.Replica replica = fixture.replica(NEW, OLD);

        assertThatThrownBy(() -> replica.store().read(StateView::clusters))
                .isInstanceOf(DecryptionException.class)
                .hasMessageContaining("damaged");
        assertThatThrownBy(replica::reencryptAll).isInstanceOf(DecryptionException.class);
        assertThat(replica.isPending()).isTrue();
    }

    private static void assertRejected(PostgresStoreFixture.Replica replica, String missingKey) {
        // Regions are not encrypted, but a replica must not act on a part of the state.
        List<Runnable> calls = List.of(
                () -> replica.store().read(StateView::regions),
                () -> replica.store().change(change -> change.record(entry(EventType.CLUSTER_DECLARED))),
                replica::reencryptAll);
        calls.forEach(call -> assertThatThrownBy(call::run)
                .isInstanceOf(DecryptionException.class)
                .hasMessageContainingAll("holdfast.store.encryption-keys", fingerprint(missingKey))
                .hasMessageNotContainingAny(OLD, NEW));
    }

    /** Writes {@link #SECRET} to every encrypted column. */
    private static void writeSecrets(PostgresStoreFixture.Replica replica) {
        replica.store().change(change -> {
            change.record(entry(EventType.CLUSTER_DECLARED));
            Cluster cluster = StoreFixtures.cluster(SHOP.value());
            change.put(cluster.withSpec(StoreFixtures.httpSpec(cluster)
                    .withCheck(HealthCheck.DEFAULT.withAuthorization(Optional.of(Secret.of(SECRET))))));
            change.put(Note.TYPE, new Note("n0", SECRET, Revision.NONE));
            change.insertResources(IntStream.range(1, NOTES)
                    .mapToObj(number -> new Note("n" + number, SECRET, change.revision()))
                    .map(note -> new StoredResource(
                            Note.TYPE.idOf(note),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            HoldfastJson.jsonMapper().valueToTree(note),
                            note.version()))
                    .toList());
            change.putIdempotencyRecord(new IdempotencyRecord("test", "key", SECRET, 200, "{}", SECRET, change.now()));
            return change.put(new Operation(
                    new OperationId(new UUID(0, 1)),
                    "RESTORE",
                    OperationSubject.of(SHOP, Optional.empty()),
                    List.of(),
                    Optional.empty(),
                    OperationState.RUNNING,
                    Map.of("password", SECRET),
                    List.of(OperationStep.pending(SECRET, "restore", Optional.empty(), Map.of(), List.of())),
                    "tester",
                    change.now(),
                    Optional.empty(),
                    Optional.empty(),
                    Revision.NONE));
        });
    }

    private static List<Object> readSecrets(PostgresStoreFixture.Replica replica) {
        return replica.store().read(view -> {
            Operation operation = view.activeOperations().getFirst();
            IdempotencyRecord response = view.idempotencyRecord("test", "key").orElseThrow();
            List<Object> secrets = new ArrayList<>(List.of(
                    view.cluster(SHOP)
                            .orElseThrow()
                            .spec()
                            .check()
                            .authorization()
                            .map(Secret::reveal)
                            .orElseThrow(),
                    operation.parameters().getOrDefault("password", ""),
                    operation.steps().getFirst().id(),
                    response.requestDigest(),
                    response.body()));
            view.resources(Note.TYPE).forEach(note -> secrets.add(note.text()));
            return secrets;
        });
    }

    private static String fingerprint(String key) {
        return new EncryptionKeys(List.of(key)).fingerprints().getFirst();
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
