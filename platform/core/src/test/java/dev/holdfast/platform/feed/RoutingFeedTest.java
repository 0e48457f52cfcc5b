package dev.holdfast.platform.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import dev.holdfast.api.feed.HttpRouting;
import dev.holdfast.api.feed.PostgresRouting;
import dev.holdfast.api.feed.RoutingPoll;
import dev.holdfast.api.feed.RoutingUpdate;
import dev.holdfast.api.gateway.PrimaryStatus;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.version.ProcessView;
import dev.holdfast.api.version.Version;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.hook.FailoverHook;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.replication.ActiveFailover;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.HookRun;
import dev.holdfast.model.replication.HookRuns;
import dev.holdfast.model.replication.MaintenanceTasks;
import dev.holdfast.model.replication.PendingSpareWork;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.traffic.Route;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.StoreUnavailableException;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class RoutingFeedTest {

    private static final ClusterId SHOP = new ClusterId("shop");
    private static final ClusterId BLOG = new ClusterId("blog");
    private static final RoutingPoll FIRST_POLL = new RoutingPoll("gateway", Revision.NONE, "", Revision.NONE);

    private final SwitchableStore store = new SwitchableStore();
    private final AtomicLong skippedNanos = new AtomicLong();
    private final RoutingFeed feed = new RoutingFeed(
            store, Optional.empty(), () -> UUID.randomUUID().toString(), () -> System.nanoTime() + skippedNanos.get());

    /** Counts transactions, can be replaced as by a restore, and can withhold change notifications. */
    private static final class SwitchableStore implements ClusterStateStore {
        private final AtomicInteger reads = new AtomicInteger();
        private final AtomicLong restores = new AtomicLong();
        private volatile InMemoryClusterStateStore current = new InMemoryClusterStateStore(InstantSource.system());
        private volatile boolean silent;
        private volatile boolean readsFail;

        @Override
        public <T> T read(Function<? super StateView, ? extends T> query) {
            reads.incrementAndGet();
            if (readsFail) {
                throw new StoreUnavailableException("the table is locked", new IllegalStateException());
            }
            return current.read(query);
        }

        @Override
        public <T> T change(Function<? super StateChange, ? extends T> work) {
            return current.change(work);
        }

        @Override
        public <T> T dryRun(Function<? super StateChange, ? extends T> work) {
            return current.dryRun(work);
        }

        @Override
        public Revision awaitChangeAfter(Revision known, Duration timeout) throws InterruptedException {
            Thread.sleep(5);
            Revision latest = current.awaitChangeAfter(known, Duration.ZERO);
            return silent ? known : latest;
        }

        @Override
        public long connectionCount() {
            return restores.get();
        }
    }

    @BeforeEach
    void declareShop() {
        declare(store, SHOP);
    }

    @AfterEach
    void close() {
        feed.close();
    }

    private static void declare(ClusterStateStore target, ClusterId id) {
        target.change(change -> {
            change.record(JournalEntry.of(EventType.CLUSTER_DECLARED, "test", "declared")
                    .about(id));
            return change.put(StoreFixtures.cluster(id.value()));
        });
    }

    private static RoutingPoll after(RoutingUpdate update) {
        return new RoutingPoll(
                "gateway",
                update.state().revision(),
                update.stream(),
                update.state().revision());
    }

    private RoutingUpdate snapshot() {
        return await().ignoreException(ProblemException.class)
                .until(() -> feed.poll(FIRST_POLL), RoutingUpdate::snapshot);
    }

    private RoutingUpdate next(RoutingUpdate last) {
        return await().ignoreException(ProblemException.class)
                .until(
                        () -> feed.poll(after(last)),
                        update -> update.snapshot()
                                || !update.state()
                                        .revision()
                                        .equals(last.state().revision()));
    }

    @Test
    void sendsSnapshotAndThenOnlyChangedAndDeletedClusters() {
        RoutingUpdate snapshot = snapshot();
        assertThat(snapshot.state().clusters()).containsOnlyKeys(SHOP);

        declare(store, BLOG);
        RoutingUpdate added = next(snapshot);
        assertThat(added.snapshot()).isFalse();
        assertThat(added.state().clusters()).containsOnlyKeys(BLOG);
        assertThat(added.deleted()).isEmpty();

        store.change(change -> {
            change.record(JournalEntry.of(EventType.CLUSTER_DECLARED, "test", "deleted")
                    .about(SHOP));
            change.delete(SHOP);
            return true;
        });
        RoutingUpdate deleted = next(added);
        assertThat(deleted.state().clusters()).isEmpty();
        assertThat(deleted.deleted()).containsExactly(SHOP);
    }

    @Test
    void pollsWithoutStoreTransaction() throws InterruptedException {
        RoutingUpdate snapshot = snapshot();
        int reads = store.reads.get();

        RoutingUpdate unchanged = feed.poll(after(snapshot));

        assertThat(unchanged)
                .isEqualTo(new RoutingUpdate(
                        snapshot.stream(), false, snapshot.state().withClusters(Map.of()), Set.of(), Optional.empty()));
        assertThat(store.reads).hasValue(reads);
    }

    @Test
    void reportsObserversAsSilentUnlessItHasReadARecentHeartbeat() {
        store.current.heartbeat(new ObserverId("health-1"), "eu/a", 1);
        RoutingUpdate snapshot = snapshot();
        assertThat(snapshot.observersSilentSince()).isEmpty();

        store.readsFail = true;
        skippedNanos.addAndGet(Duration.ofMinutes(1).toNanos());
        await().until(() -> feed.poll(after(snapshot)).observersSilentSince().isPresent());

        store.readsFail = false;
        await().until(() -> {
            skippedNanos.addAndGet(ObserverHeartbeats.REFRESH_INTERVAL.toNanos());
            return feed.poll(after(snapshot)).observersSilentSince().isEmpty();
        });
    }

    @Test
    void sendsSnapshotForStreamOfAnotherReplica() throws InterruptedException {
        Revision revision = snapshot().state().revision();

        assertThat(feed.poll(new RoutingPoll("gateway", revision, "other", revision))
                        .snapshot())
                .isTrue();
    }

    @Test
    void sendsSnapshotAfterRestoreToSameRevision() {
        RoutingUpdate before = snapshot();
        InMemoryClusterStateStore restored = new InMemoryClusterStateStore(InstantSource.system());
        declare(restored, BLOG);
        store.current = restored;
        store.restores.incrementAndGet();

        RoutingUpdate update = next(before);

        assertThat(update.snapshot()).isTrue();
        assertThat(update.state().revision()).isEqualTo(before.state().revision());
        assertThat(update.state().clusters()).containsOnlyKeys(BLOG);
    }

    @Test
    void rejectsSnapshotWhileLaggingOrAheadOfStore() {
        var _ = snapshot();
        store.silent = true;
        declare(store, BLOG);
        assertThatThrownBy(() -> feed.poll(FIRST_POLL))
                .hasMessageContaining("revision 1, but the store is at revision 2");

        store.current = new InMemoryClusterStateStore(InstantSource.system());
        assertThatThrownBy(() -> feed.poll(FIRST_POLL))
                .hasMessageContaining("revision 1, but the store is at revision 0");
    }

    @Test
    void rejectsPollsBeforeReadingAndAfterLosingStore() {
        store.current.startOutage();
        assertThatThrownBy(() -> feed.poll(FIRST_POLL)).hasMessageContaining("cannot reach the state store");

        store.current.endOutage();
        RoutingUpdate snapshot = snapshot();
        store.current.startOutage();
        await().untilAsserted(() -> assertThatThrownBy(() -> feed.poll(after(snapshot)))
                .hasMessageContaining("cannot reach the state store"));
    }

    @Test
    void stopsReadingChangesWithoutPollsAndResumesWithSnapshot() {
        RoutingUpdate before = snapshot();
        skippedNanos.set(RoutingFeed.IDLE_TIMEOUT.multipliedBy(2).toNanos());
        declare(store, BLOG);
        await().until(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().equals("routing-feed")));

        RoutingUpdate update = next(before);

        assertThat(update.snapshot()).isTrue();
        assertThat(update.state().clusters()).containsOnlyKeys(SHOP, BLOG);
    }

    @Test
    void listsBoundedAcknowledgmentsMostRecentFirst() {
        AtomicLong nanos = new AtomicLong();
        RoutingFeedController controller = new RoutingFeedController(feed, HoldfastJson.jsonMapper(), nanos::get);
        for (int i = 0; i <= RoutingFeedController.MAX_GATEWAYS; i++) {
            controller.acknowledge(
                    new RoutingPoll("gateway-" + i, new Revision(1), "", Revision.NONE), Optional.empty());
        }
        controller.acknowledge(new RoutingPoll("gateway-7", new Revision(2), "", Revision.NONE), Optional.empty());
        nanos.set(Duration.ofSeconds(3).toNanos());

        assertThat(controller.acknowledgments())
                .hasSize(RoutingFeedController.MAX_GATEWAYS)
                .startsWith(
                        new RoutingFeedController.Acknowledgment("gateway-7", new Revision(2), Duration.ofSeconds(3)))
                .noneMatch(acknowledgment -> acknowledgment.gateway().equals("gateway-0"));
    }

    @Test
    void controllerListsASilentGatewayAsUnreachableAndThenForgetsIt() {
        AtomicLong now = new AtomicLong();
        RoutingFeedController controller = new RoutingFeedController(feed, HoldfastJson.jsonMapper(), now::get);
        controller.acknowledge(FIRST_POLL, Version.parse("0.2.0"));

        now.set(RoutingPoll.HOLD.multipliedBy(UpdateStream.MAX_LINES).toNanos());
        assertThat(controller.processes(Instant.EPOCH))
                .extracting(ProcessView::state)
                .containsExactly(ProcessView.ProcessState.RUNNING);
        now.set(RoutingFeedController.UNREACHABLE_AFTER.toNanos());
        assertThat(controller.processes(Instant.EPOCH))
                .extracting(ProcessView::state)
                .containsExactly(ProcessView.ProcessState.UNREACHABLE);
        now.set(RoutingFeedController.LISTED_FOR.toNanos());
        assertThat(controller.processes(Instant.EPOCH)).isEmpty();
    }

    @Test
    void sendsSecretsOfFiltersOnlyToGatewaysThatRunThem() throws Exception {
        Route route = HoldfastJson.yamlMapper()
                .readValue("{predicates: ['Header=A, matched'], filters: ['SetRequestHeader=B, sent']}", Route.class);
        store.change(change -> {
            change.record(JournalEntry.of(EventType.CLUSTER_DECLARED, "test", "declared")
                    .about(BLOG));
            return change.put(new Cluster(BLOG, HttpClusterSpec.DEFAULT.withRoutes(List.of(route)), Revision.NONE));
        });
        snapshot();
        MockMvc mvc = MockMvcBuilders.standaloneSetup(
                        new RoutingFeedController(feed, HoldfastJson.jsonMapper(), System::nanoTime))
                .build();
        String url = RoutingUpdate.PATH + "?" + FIRST_POLL.query();

        assertThat(mvc.perform(get(url)).andReturn().getResponse().getContentAsString())
                .contains("A, matched", "B, sent");
        assertThat(mvc.perform(get(url + "&filters=false"))
                        .andReturn()
                        .getResponse()
                        .getContentAsString())
                .contains("A, matched")
                .doesNotContain("B, ");
    }

    @Test
    void controllerServesPollsAndRejectsInvalidParameters() throws Exception {
        RoutingUpdate snapshot = snapshot();
        MockMvc mvc = MockMvcBuilders.standaloneSetup(
                        new RoutingFeedController(feed, HoldfastJson.jsonMapper(), System::nanoTime))
                .setMessageConverters(new JacksonJsonHttpMessageConverter(HoldfastJson.jsonMapper()))
                .build();

        String body = mvc.perform(get(RoutingUpdate.PATH + "?" + FIRST_POLL.query()))
                .andReturn()
                .getResponse()
                .getContentAsString();

        assertThat(HoldfastJson.jsonMapper().readValue(body, RoutingUpdate.class))
                .isEqualTo(snapshot);
        assertThat(mvc.perform(get(RoutingUpdate.PATH + "/gateways"))
                        .andReturn()
                        .getResponse()
                        .getContentAsString())
                .contains("\"gateway\":\"gateway\",\"revision\":0");
        assertThatThrownBy(() -> mvc.perform(get(RoutingUpdate.PATH + "?gateway=a&after=-1")))
                .hasCauseInstanceOf(ProblemException.class);
    }

    @Test
    void omitsEverySecret() {
        String hooks = """
                [{"name": "ask", "url": "http://h/SECRET", "when": "BEFORE", "authorization": "SECRET"}]""";
        String secrets = """
                {"check": {"path": "/up?key=SECRET", "authorization": "SECRET", "dependsOn": ["shop"],
                           "http": {"headers": {"X-Key": "SECRET"}, "expectedHeaders": {"X-Key": "SECRET"},
                                    "expectedText": "SECRET", "expectedPattern": "SECRET", "expectedJson": {"$.a": "SECRET"}},
                           "tcp": {"send": "AUTH SECRET", "expect": "SECRET"},
                           "postgresql": {"user": "SECRET", "query": "SELECT 'SECRET'", "expected": "SECRET"}},
                 "synchronization": {"path": "/sync?key=SECRET"},
                 "restart": {"url": "http://h/SECRET", "authorization": "SECRET"},
                 "database": {"failover": {"hooks": HOOKS}, "listeners": {"readWrite": 5000},
                                "parameters": {"archive_command": "SECRET"},
                                "backup": {"repository": {"encryptionKey": "SECRET", "s3": {
                                  "endpoint": "https://SECRET", "bucket": "SECRET", "secretAccessKey": "SECRET"}}}},
                 "webhook": {"fence": "http://h/SECRET", "promote": "http://h/SECRET", "verify": "http://h/SECRET",
                             "rejoin": "http://h/SECRET", "authorization": "SECRET", "hooks": HOOKS}}""";
        JsonMapper json = HoldfastJson.jsonMapper();
        ObjectNode document = (ObjectNode) json.readTree(secrets.replace("HOOKS", hooks));
        ObjectNode database = (ObjectNode) document.remove("database");
        database.put("type", "POSTGRESQL").set("check", document.get("check"));
        document.put("type", "WEBHOOK").putObject("spares");
        HookRun run = new HookRun(
                "f",
                "ask",
                FailoverHook.When.BEFORE,
                HookRun.Outcome.STARTED,
                ActiveFailover.Kind.SWITCHOVER,
                1,
                FailoverPhase.STEADY,
                Optional.empty(),
                Optional.empty(),
                "",
                Optional.of("SECRET"));
        PrimaryRecord record = PrimaryRecord.initial(new NodeId("db-1"), 1, SyncQuorum.NONE, Instant.EPOCH);
        PendingSpareWork.Takeover takeover = new PendingSpareWork.Takeover(
                1,
                new NodeId("spare"),
                Optional.empty(),
                "",
                PendingSpareWork.Step.FENCING,
                Instant.EPOCH,
                Optional.of("SECRET"));
        ClusterId wiki = new ClusterId("wiki");
        MaintenanceTasks tasks = MaintenanceTasks.NONE.with(
                new MaintenanceTasks.Rollout("digest", Set.of(), MaintenanceTasks.Rollout.Stage.STOPPED, "SECRET"));
        store.change(change -> {
            change.record(JournalEntry.of(EventType.CLUSTER_DECLARED, "test", "declared")
                    .about(BLOG));
            change.put(new Cluster(BLOG, json.treeToValue(database, ClusterSpec.class), Revision.NONE));
            change.put(new Cluster(wiki, json.treeToValue(document, ClusterSpec.class), Revision.NONE));
            change.put(ClusterSpares.none(wiki)
                    .withPendingWork(new PendingSpareWork(List.of(takeover), List.of(), List.of(run))));
            return change.put(new ClusterPrimary(
                            BLOG,
                            record.with(tasks)
                                    .transitionTo(
                                            FailoverPhase.BLOCKED,
                                            Instant.EPOCH,
                                            Optional.of(new Rejection(Rejection.Code.VERIFICATION_FAILED, "SECRET"))),
                            Optional.empty(),
                            Revision.NONE)
                    .withHooks(HookRuns.NONE.with(List.of(run))));
        });

        String sent = HoldfastJson.writingSecrets(json, Secret::storedForm).writeValueAsString(snapshot());

        assertThat(sent).doesNotContain("SECRET");
        assertThat(json.readValue(sent, RoutingUpdate.class).state().clusters())
                .hasEntrySatisfying(wiki, cluster -> {
                    assertThat(((HttpRouting) cluster.routing()).check().path()).isEqualTo("/up");
                    assertThat(cluster.status().dependsOn()).containsExactly(SHOP);
                    assertThat(cluster.status()
                                    .spares()
                                    .orElseThrow()
                                    .activating()
                                    .getFirst()
                                    .blocked())
                            .isPresent();
                })
                .hasEntrySatisfying(BLOG, cluster -> {
                    assertThat(((PostgresRouting) cluster.routing()).listeners().readWrite())
                            .contains(5000);
                    assertThat(cluster.status()
                                    .primary()
                                    .flatMap(PrimaryStatus::blocked)
                                    .map(PrimaryStatus.Blocked::code))
                            .contains(Rejection.Code.VERIFICATION_FAILED);
                });
    }
}
