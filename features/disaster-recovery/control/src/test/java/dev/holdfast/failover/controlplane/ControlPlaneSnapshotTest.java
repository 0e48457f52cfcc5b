package dev.holdfast.failover.controlplane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.head;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.content;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import dev.holdfast.api.ControlPlaneSnapshots;
import dev.holdfast.api.agent.AgentCommand;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.failover.drill.decision.DrillReport;
import dev.holdfast.failover.drplan.model.DrPlan;
import dev.holdfast.failover.primary.FailoverApiTestBase;
import dev.holdfast.failover.primary.FakeAgent;
import dev.holdfast.failover.primary.FakeClusters;
import dev.holdfast.failover.primary.FakeWebhookService;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.hook.SynchronizationHook;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.policy.WebhookSettings;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.GlobalPause;
import dev.holdfast.model.replication.ListenerRedirect;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.snapshot.ControlPlaneSnapshot;
import dev.holdfast.platform.snapshot.SnapshotCodec;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.EncryptionKeys;
import dev.holdfast.platform.store.ResourceType;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.ResultActions;

/** Exports snapshots, loses the state while the nodes keep running, and imports the snapshots again. */
class ControlPlaneSnapshotTest extends FailoverApiTestBase {

    record Note(String name, String text, Revision version) {

        Note withVersion(Revision newVersion) {
            return new Note(name, text, newVersion);
        }
    }

    private static final ResourceType<Note> FOLDER = noteType("folder");
    private static final ResourceType<Note> NOTE = noteType("note").ownedBy(FOLDER, note -> List.of(note.name()));

    private static ResourceType<Note> noteType(String kind) {
        return ResourceType.of(kind, Note.class, note -> List.of(note.name()), Note::version, Note::withVersion);
    }

    @Autowired
    private ClusterStateReplica cache;

    @AfterEach
    void loseState() {
        change(change -> {
            change.clusters().forEach(cluster -> change.delete(cluster.id()));
            change.regions().forEach(region -> change.delete(region.id()));
            change.resources(FOLDER).forEach(folder -> change.delete(FOLDER, folder.name()));
            // Other test classes leave these in the shared store.
            change.resources(DrillReport.TYPE)
                    .forEach(report ->
                            change.delete(DrillReport.TYPE, report.key().toArray()));
            change.resources(DrPlan.TYPE).forEach(plan -> change.delete(DrPlan.TYPE, plan.id()));
            change.deleteGlobalPause();
        });
        reconcile();
    }

    @Test
    void requiresAdminScope() throws Exception {
        for (String scope : List.of("read", "operate")) {
            mvc.perform(withScope(scope, get(ControlPlaneSnapshots.PATH))).andExpect(status().isForbidden());
            mvc.perform(withScope(scope, head(ControlPlaneSnapshots.PATH))).andExpect(status().isForbidden());
            mvc.perform(withScope(scope, get(URI.create("/api/v1/snapshots/control%2Dplane"))))
                    .andExpect(status().isForbidden());
            mvc.perform(withScope(scope, put(ControlPlaneSnapshots.PATH))).andExpect(status().isForbidden());
        }
    }

    @Test
    void restoresDeclarationsAndResourcesOfUnknownKinds() throws Exception {
        awaitSteady();
        postAs("operate", "/failover/pause", "{\"reason\": \"upgrade\"}").andExpect(status().isAccepted());
        CLUSTERS.setAdminState(FakeClusters.node(db, "c"), AdminState.MAINTENANCE);
        change(change -> {
            change.put(FOLDER, new Note("a", "", Revision.NONE));
            change.put(NOTE, new Note("a", "hello", Revision.NONE));
            change.put(change.primary(db)
                    .orElseThrow()
                    .withRedirect(Optional.of(new ListenerRedirect(new ClusterId("next"), Optional.empty(), true))));
            change.put(StoreFixtures.disabledControl("eu"));
            change.put(new GlobalPause(new ClusterPrimary.Pause("ada", "upgrade", change.now()), Revision.NONE));
        });
        ControlPlaneSnapshot before = state();
        byte[] file = export();
        loseState();
        Revision lastOfLostStore = revision();

        upload(file, "?dryRun=true").andExpect(jsonPath("$.imported.node").value(3));
        assertThat(revision()).isEqualTo(lastOfLostStore);
        upload(file, "")
                .andExpect(status().isOk())
                .andExpect(
                        jsonPath("$.snapshotRevision").value(before.revision().value()))
                .andExpect(jsonPath("$.imported.note").value(1))
                .andExpect(jsonPath("$.blockedClusters[0]").value(db.value()))
                .andExpect(content().string(containsString("Routing control eu is OFF")))
                .andExpect(content().string(containsString("lead to cluster next")))
                .andExpect(content().string(containsString("-c is in admin state MAINTENANCE")));

        assertThat(state())
                .usingRecursiveComparison()
                .ignoringFieldsMatchingRegexes("revision", "exportedAt", ".*\\.version")
                .isEqualTo(before);
        assertThat(revision().value()).isGreaterThan(before.exportedAt().toEpochMilli());
        assertThat(CLUSTERS.store.<List<?>>read(StateView::health)).isEmpty();
        mvc.perform(withScope("read", get("/api/v1/failovers"))).andExpect(status().isOk());
        for (String view : List.of("/primary", "/explain", "/readiness", "/replication")) {
            mvc.perform(withScope("read", get(path(view)))).andExpect(status().isOk());
        }
    }

    @Test
    void rejectsBadFilesWithoutChanges() throws Exception {
        byte[] file = export();
        loseState();
        Revision before = revision();

        upload(Arrays.copyOf(file, file.length - 1), "")
                .andExpect(status().is(422))
                .andExpect(jsonPath("$.code").value("invalid-snapshot"))
                .andExpect(jsonPath("$.detail", containsString("truncated")));
        // Larger than the limit of other requests.
        upload(new byte[2 << 20], "").andExpect(jsonPath("$.code").value("invalid-snapshot"));
        upload(new byte[ControlPlaneSnapshots.MAX_BYTES + 1], "").andExpect(status().is(413));
        assertThat(revision()).isEqualTo(before);
    }

    @Test
    void mergeKeepsWhatExistsAndAddsTheRest() throws Exception {
        awaitSteady();
        ClusterId other = CLUSTERS.declareWithSpare("other");
        change(change -> {
            change.put(FOLDER, new Note("a", "old", Revision.NONE));
            change.put(NOTE, new Note("a", "old", Revision.NONE));
            change.put(StoreFixtures.disabledControl("eu"));
        });
        byte[] file = export();
        loseState();
        CLUSTERS.redeclare(db);
        change(change -> {
            change.put(FOLDER, new Note("a", "new", Revision.NONE));
            change.put(StoreFixtures.region("us", "a"));
            change.put(StoreFixtures.disabledControl("us"));
        });
        awaitSteady();
        ClusterPrimary primary = CLUSTERS.primary(db);
        ControlPlaneSnapshot before = state();

        upload(file, "").andExpect(jsonPath("$.code").value("store-not-empty"));
        upload(file, "?merge=true")
                .andExpect(status().isOk())
                .andExpect(jsonPath("$.kept[1]").value("cluster " + db))
                .andExpect(jsonPath("$.blockedClusters").isEmpty());

        assertThat(CLUSTERS.primary(db)).isEqualTo(primary);
        assertThat(state().resources()).isEqualTo(before.resources());
        assertThat(state().routingControls()).isEqualTo(before.routingControls());
        assertThat(state().nodes())
                .filteredOn(node -> node.cluster().equals(other))
                .hasSize(3);
    }

    @Test
    void mergeRejectsRouteNodeOrZoneConflict() throws Exception {
        change(change -> change.put(StoreFixtures.cluster("shop")));
        byte[] file = export();
        loseState();
        ClusterId rival = new ClusterId("rival");

        change(change -> change.put(StoreFixtures.cluster("shop").withId(rival)));
        assertConflict(file, "needs route");
        CLUSTERS.declareActiveActive("rival");
        change(change -> change.put(StoreFixtures.node(db + "-a", "rival", "eu", "a")));
        assertConflict(file, "needs node " + db + "-a, which cluster rival uses");
        loseState();
        change(change -> change.put(StoreFixtures.region("eu", "b")));
        assertConflict(file, "zone a, which region eu lacks");
    }

    @ParameterizedTest
    @CsvSource({"STEADY,true", "STEADY,false", "FENCING,true", "FENCING,false", "PROMOTING,true", "PROMOTING,false"})
    void staleSnapshotPromotesNothing(FailoverPhase exportedIn, boolean primaryReachable) throws Exception {
        awaitSteady();
        byte[] file = export();
        postAs("operate", "/failover", "{\"target\": \"" + db + "-b\"}").andExpect(status().isAccepted());
        if (exportedIn != FailoverPhase.STEADY) {
            reconcileUntil(() -> CLUSTERS.phase(db) == exportedIn);
            file = export();
        }
        awaitSteady();
        postAs("operate", "/switchover", "{\"target\": \"" + db + "-c\"}").andExpect(status().isAccepted());
        awaitSteady();
        FakeAgent primary = CLUSTERS.agent(db, "c");
        assertThat(primary.isPrimary()).isTrue();
        long lastEpoch = CLUSTERS.epoch(db);
        loseState();
        primary.unreachable = !primaryReachable;
        List<AgentCommand> before = commands();

        upload(file, "").andExpect(status().isOk());
        // The verdicts that would start a failover away from the primary in the snapshot.
        NodeId recorded = CLUSTERS.primary(db).record().primaryState().primary();
        FakeClusters.nodes(db)
                .forEach(node -> CLUSTERS.setVerdict(
                        db, node, node.equals(recorded) ? HealthStatus.UNHEALTHY : HealthStatus.HEALTHY));
        reconcile();

        assertThat(commands()).isEqualTo(before);
        assertBlockedAndUnconfirmed(db);
        assertRejected("/failover", "", "STALE_RECORD", "control-plane snapshot");
        if (!primaryReachable) {
            assertRejected("/failover/acknowledge", "", "STALE_RECORD", "unreachable: [" + primary.node + "]");
            primary.reconnect();
        }
        assertRejected("/failover/acknowledge?primary=" + recorded, "", "STALE_RECORD", "report " + primary.node);
        postAs("operate", "/failover/acknowledge", "").andExpect(status().isAccepted());
        awaitSteady();

        assertThat(CLUSTERS.primary(db).record().primaryState().primary()).isEqualTo(primary.node);
        assertThat(CLUSTERS.epoch(db)).isGreaterThan(lastEpoch);
        assertThat(commands())
                .filteredOn(command -> !before.contains(command))
                .isNotEmpty()
                .extracting(AgentCommand::action)
                .doesNotHaveAnyElementsOfTypes(
                        CommandAction.Promote.class, CommandAction.Create.class, CommandAction.Fence.class);
    }

    @Test
    void createsNoDatabaseOnEmptyDisks() throws Exception {
        byte[] file = export();
        loseState();

        upload(file, "").andExpect(status().isOk());
        reconcile();

        assertRejected("/failover/acknowledge", "", "STALE_RECORD", "no node has a database");
        assertThat(commands()).isEmpty();
    }

    @Test
    void doesNotAdoptFormerPrimaryIfSnapshotLacksItsSuccessor() throws Exception {
        awaitSteady();
        NodeId successor = FakeClusters.node(db, "c");
        byte[] file = CLUSTERS.store.dryRun(change -> {
            change.record(StoreFixtures.entry(EventType.NODE_DELETED));
            change.delete(successor);
            return SnapshotCodec.encode(ControlPlaneSnapshot.of(change), EncryptionKeys.NONE);
        });
        postAs("operate", "/switchover", "{\"target\": \"" + successor + "\"}").andExpect(status().isAccepted());
        awaitSteady();
        loseState();

        upload(file, "").andExpect(status().isOk());

        assertRejected("/failover/acknowledge", "", "STALE_RECORD", "follows " + successor + ", which is not a node");
    }

    @Test
    void callsNoWebhookUntilOperatorNamesPrimary() throws Exception {
        CLUSTERS.delete(db);
        try (FakeWebhookService service = new FakeWebhookService()) {
            db = CLUSTERS.declareWebhookCluster("mail", webhooks(service));
            NodeId active = FakeClusters.node(db, "b");
            awaitWebhookPrimary(FakeClusters.node(db, "a"));
            byte[] file = export();
            postAs("operate", "/failover", "{\"target\": \"mail-b\"}").andExpect(status().isAccepted());
            awaitWebhookPrimary(active);
            long lastEpoch = CLUSTERS.epoch(db);
            loseState();
            int calls = service.server.calls().size();

            upload(file, "").andExpect(status().isOk());
            FakeClusters.nodes(db).forEach(node -> CLUSTERS.setVerdict(db, node, HealthStatus.HEALTHY));
            reconcile();

            assertThat(service.server.calls()).hasSize(calls);
            assertBlockedAndUnconfirmed(db);
            assertRejected("/failover/acknowledge", "", "STALE_RECORD", "set the parameter primary");
            assertRejected("/failover/acknowledge?primary=other", "", "STALE_RECORD", "node of this cluster");
            postAs("operate", "/failover/acknowledge?primary=mail-b", "").andExpect(status().isAccepted());
            awaitWebhookPrimary(active);
            assertThat(CLUSTERS.epoch(db)).isGreaterThan(lastEpoch);
            assertThat(service.activeNodes()).containsExactly("mail-b");
            assertThat(service.violations()).isEmpty();
        }
    }

    @Test
    void pausesWebhookSparesAndResynchronizesNodes() throws Exception {
        ClusterId pool = CLUSTERS.declareWithSpare("pool");
        try (FakeWebhookService service = new FakeWebhookService()) {
            change(change -> {
                Cluster cluster = change.cluster(pool).orElseThrow();
                change.put(
                        cluster.withSpec(StoreFixtures.withWebhook(StoreFixtures.httpSpec(cluster), webhooks(service))
                                .with()
                                .synchronization(Optional.of(
                                        new SynchronizationHook("/", Duration.ofSeconds(1), Duration.ofSeconds(1))))
                                .build()));
            });
        }
        byte[] file = export();
        loseState();
        Revision lastOfLostStore = revision();

        upload(file, "").andExpect(status().isOk());

        ClusterSpares spares = CLUSTERS.store.read(view -> view.spares(pool).orElseThrow());
        assertThat(spares.paused()).isPresent();
        assertThat(spares.epoch()).isGreaterThan(lastOfLostStore.value());
        assertThat(state().nodes())
                .filteredOn(node -> node.synchronizedIn().isEmpty())
                .extracting(Node::id)
                .isEqualTo(FakeClusters.nodes(pool));
    }

    private static WebhookSettings webhooks(FakeWebhookService service) {
        return new WebhookSettings(
                Optional.of(service.server.url("/fence")),
                service.server.url("/promote"),
                Optional.empty(),
                Optional.of(service.server.url("/rejoin")),
                Optional.empty(),
                Duration.ofSeconds(5),
                Optional.empty(),
                FailoverPolicy.Timing.DEFAULT,
                FailoverPolicy.Flapping.DEFAULT,
                List.of());
    }

    private void awaitWebhookPrimary(NodeId node) {
        reconcileUntil(() -> CLUSTERS.findPrimary(db)
                .map(ClusterPrimary::record)
                .filter(record -> record.phase() == FailoverPhase.STEADY
                        && record.primaryState().primary().equals(node))
                .isPresent());
    }

    /** Gateways and endpoint publication use only a confirmed primary. */
    private static void assertBlockedAndUnconfirmed(ClusterId cluster) {
        assertThat(CLUSTERS.phase(cluster)).isEqualTo(FailoverPhase.BLOCKED);
        assertThat(CLUSTERS.primary(cluster).record().primaryState().confirmed())
                .isFalse();
    }

    private void assertConflict(byte[] file, String detail) throws Exception {
        Revision before = revision();
        upload(file, "?merge=true")
                .andExpect(jsonPath("$.code").value("snapshot-conflict"))
                .andExpect(jsonPath("$.detail", containsString(detail)));
        assertThat(revision()).isEqualTo(before);
    }

    /** Runs more reconciliations on the current state than a failover needs. */
    private void reconcile() {
        CLUSTERS.await(db, () -> cache.state().revision().equals(revision()));
        AtomicInteger remaining = new AtomicInteger(25);
        reconcileUntil(() -> remaining.decrementAndGet() == 0);
    }

    private List<AgentCommand> commands() {
        return FakeClusters.nodes(db).stream()
                .flatMap(node -> CLUSTERS.agent(node).receivedCommands.stream())
                .toList();
    }

    private static ControlPlaneSnapshot state() {
        return CLUSTERS.store.read(ControlPlaneSnapshot::of);
    }

    /** The events name every cluster and a region, so that the cache reloads them. */
    private static void change(Consumer<StateChange> work) {
        CLUSTERS.store.change(change -> {
            JournalEntry entry = StoreFixtures.entry(EventType.CLUSTER_DECLARED).about(new RegionId("eu"));
            change.record(entry);
            change.clusters().forEach(cluster -> change.record(entry.about(cluster.id())));
            work.accept(change);
            return change.revision();
        });
    }

    private byte[] export() throws Exception {
        return mvc.perform(withScope("admin", get(ControlPlaneSnapshots.PATH)))
                .andExpect(status().isOk())
                .andExpect(content().contentType("application/gzip"))
                .andReturn()
                .getResponse()
                .getContentAsByteArray();
    }

    private ResultActions upload(byte[] file, String query) throws Exception {
        return mvc.perform(withScope("admin", put(ControlPlaneSnapshots.PATH + query))
                .contentType("application/gzip")
                .content(file));
    }
}
