package dev.holdfast.failover.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import dev.holdfast.api.backup.JobAction;
import dev.holdfast.api.json.LaterVersion;
import dev.holdfast.api.version.ProcessView;
import dev.holdfast.api.version.ProcessView.ProcessState;
import dev.holdfast.failover.primary.FailoverApiTestBase;
import dev.holdfast.failover.primary.FakeAgent;
import dev.holdfast.failover.primary.FakeClusters;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.HookRuns;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.platform.authentication.TokenDirectory;
import dev.holdfast.platform.postgres.PostgresForTests;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.ReplicaReports;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationState;
import dev.holdfast.platform.store.operation.OperationStep;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.web.servlet.MockMvc;

/** Runs the whole service on PostgreSQL, with stored documents and HTTP responses of a later version. */
@SpringBootTest
@AutoConfigureMockMvc
@DirtiesContext
class VersionSkewIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final FakeClusters fakes = new FakeClusters();
    private final ClusterId db = fakes.declare("db");
    private final FakeAgent first = fakes.agent(db, "a");
    private final Map<NodeId, LaterAgentServer> servers = new HashMap<>();

    @Autowired
    private MockMvc mvc;

    @Autowired
    private ClusterStateStore store;

    @Autowired
    private ReplicaReports reports;

    @Autowired
    private JdbcClient jdbc;

    @DynamicPropertySource
    static void settings(DynamicPropertyRegistry registry) {
        PostgresForTests.freshDatabase().register(registry);
        registry.add("holdfast.access.tokens[0].name", () -> "ada");
        registry.add("holdfast.access.tokens[0].sha256", () -> TokenDirectory.sha256("admin-token"));
        registry.add("holdfast.access.tokens[0].scopes", () -> "admin");
    }

    @AfterEach
    void stopAgents() {
        servers.values().forEach(LaterAgentServer::close);
    }

    @Test
    void failsOverAndTakesABackup() throws Exception {
        Cluster cluster = declare();
        await().atMost(TIMEOUT)
                .until(() -> record().filter(record -> record.phase() == FailoverPhase.STEADY
                                        && record.primaryState()
                                                        .guaranteed()
                                                        .standbys()
                                                        .size()
                                                == 2)
                                .isPresent()
                        && servers.keySet().stream().map(fakes::agent).allMatch(FakeAgent::isArchiving));
        addUnknownFields("cluster", "settings", cluster.spec().getClass());
        addUnknownFields("node", "failover", FailoverTraits.class);
        addUnknownFields("cluster_primary", "record", PrimaryRecord.class);
        addUnknownFields("cluster_primary", "hooks", HookRuns.class);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(read("/readiness")).contains("AT_RISK", "UNKNOWN_PROBLEM"));

        first.crash();
        store.change(change -> putHealth(change, first.node, HealthStatus.UNHEALTHY));

        await().atMost(TIMEOUT)
                .until(() -> record().filter(record -> record.primaryState().confirmed()
                                && record.phase() == FailoverPhase.STEADY
                                && !record.primaryState().primary().equals(first.node))
                        .isPresent());
        assertThat(stored("cluster_primary", "record"))
                .singleElement()
                .asString()
                .contains(LaterVersion.FIELD);

        FakeBackupAgent.of(first).repository.held.add(JobAction.TakeBackup.class);
        OperationId backup = RecoveryApiTestBase.accepted(
                mvc.perform(FailoverApiTestBase.withScope("admin", post("/api/v1/clusters/db/backups"))));
        addUnknownFields("operation", "steps", OperationStep[].class);
        FakeBackupAgent.of(first).repository.held.clear();

        await().atMost(TIMEOUT)
                .until(
                        () -> store.read(
                                view -> view.operation(backup).orElseThrow().state()),
                        OperationState.SUCCEEDED::equals);
        assertThat(stored("operation", "steps")).isNotEmpty().allMatch(steps -> steps.contains(LaterVersion.FIELD));
        assertThat(read("/backups")).contains("\"label\":\"B2\"");
        await().atMost(TIMEOUT).untilAsserted(this::assertAgentsAreReported);
    }

    private void assertAgentsAreReported() {
        Optional<String> version = Optional.of(LaterAgentServer.VERSION);
        assertThat(reports.current().stream().flatMap(report -> report.processes().stream()))
                .filteredOn(process -> process.component().equals(ProcessView.NODE_AGENT))
                .extracting(ProcessView::state, ProcessView::version)
                .containsExactlyInAnyOrder(
                        tuple(ProcessState.UNREACHABLE, version),
                        tuple(ProcessState.RUNNING, version),
                        tuple(ProcessState.RUNNING, version));
    }

    /** Copies the declaration of the fakes to the real store. An existing backup keeps the service from starting one. */
    private Cluster declare() throws IOException {
        fakes.declareBackups(db, Optional.of(RecoveryApiTestBase.BACKUPS), PostgresClusterSpec.Bootstrap.INITDB);
        FakeBackupAgent.of(first).repository.add(BackupType.FULL, Optional.empty());
        Cluster cluster = fakes.store.read(view -> view.cluster(db).orElseThrow());
        List<Node> nodes = fakes.store.read(view -> view.nodesOf(db));
        for (Node node : nodes) {
            servers.put(node.id(), new LaterAgentServer(fakes.agent(node.id())));
        }
        return store.change(change -> {
            change.record(StoreFixtures.entry(EventType.CLUSTER_DECLARED).about(db));
            change.put(StoreFixtures.region("eu", "a"));
            change.put(cluster.withVersion(Revision.NONE));
            servers.forEach((id, server) -> {
                Node node = fakes.store.read(view -> view.node(id).orElseThrow());
                change.put(node.withFailover(new FailoverTraits(Optional.of(server.address()), 100, false))
                        .withVersion(Revision.NONE));
                putHealth(change, id, HealthStatus.HEALTHY);
            });
            return cluster;
        });
    }

    private NodeHealth putHealth(StateChange change, NodeId node, HealthStatus status) {
        change.record(StoreFixtures.entry(EventType.NODE_BECAME_HEALTHY).about(db, node));
        Revision version = change.health(node).map(NodeHealth::version).orElse(Revision.NONE);
        return change.put(new NodeHealth(node, status, Optional.of(status), 0, change.now(), "test", version, false));
    }

    private Optional<PrimaryRecord> record() {
        return store.read(view -> view.primary(db).map(primary -> primary.record()));
    }

    private String read(String path) throws Exception {
        return mvc.perform(FailoverApiTestBase.withScope("admin", get("/api/v1/clusters/db" + path)))
                .andReturn()
                .getResponse()
                .getContentAsString();
    }

    /** Holds the revision lock, as the writer of a later version would. */
    private void addUnknownFields(String table, String column, Class<?> type) {
        store.change(change -> {
            for (String json : stored(table, column)) {
                jdbc.sql("UPDATE %1$s SET %2$s = CAST(? AS jsonb) WHERE %2$s = CAST(? AS jsonb)"
                                .formatted(table, column))
                        .params(LaterVersion.write(LaterVersion.JSON.readValue(json, type)), json)
                        .update();
            }
            return change.revision();
        });
    }

    private List<String> stored(String table, String column) {
        return jdbc.sql("SELECT %s FROM %s".formatted(column, table))
                .query((row, _) -> row.getString(1))
                .list();
    }
}
