package dev.holdfast.failover.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.startsWith;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.delete;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.content;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import dev.holdfast.api.agent.AgentCommand;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.api.backup.JobAction;
import dev.holdfast.api.backup.JobRequest;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.failover.backup.BackupOperations;
import dev.holdfast.failover.backup.FakeBackupAgent;
import dev.holdfast.failover.backup.RecoveryApiTestBase;
import dev.holdfast.failover.primary.FakeAgent;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.model.recovery.TablespaceUse;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationState;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.StepState;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;

/** Tests restores through the API, together with the failover controller. By default, b restores the data. */
class RestoresApiTest extends RecoveryApiTestBase {

    private static final String PATH = "/api/v1/restores";

    private void startCluster() {
        startWithBackups(BACKUPS);
        repository().add(BackupType.FULL, Optional.empty());
    }

    private void declareNewCluster() {
        CLUSTERS.declareBackups(db, Optional.of(BACKUPS), PostgresClusterSpec.Bootstrap.RESTORE);
        repository().add(BackupType.FULL, Optional.empty());
    }

    /** {@code fields} is empty or starts with a comma. DB stands for the cluster's ID. */
    private MockHttpServletRequestBuilder request(String query, String fields) {
        return withBody(
                ("{\"cluster\": \"DB\"" + fields + "}").replace("DB", db.value()),
                withScope("admin", post(PATH + query)));
    }

    private MockHttpServletRequestBuilder confirmed() {
        return request("", ", \"confirm\": \"DB\"");
    }

    private OperationId start() throws Exception {
        return accepted(mvc.perform(confirmed()));
    }

    /** Returns once the step has started. It ends only when the test steps the operation again. */
    private OperationId startAndReach(String step) throws Exception {
        OperationId id = start();
        runUntil(() -> stateOf(id, step) == StepState.RUNNING);
        return id;
    }

    private boolean isSuspended() {
        return CLUSTERS.primary(db)
                .record()
                .blocked()
                .map(Rejection::code)
                .equals(Optional.of(Rejection.Code.RESTORE_IN_PROGRESS));
    }

    private boolean isFencedEverywhere() {
        return agents().stream().allMatch(agent -> agent.state == PostgresState.FENCED);
    }

    private void awaitServing() {
        reconcileUntil(() -> CLUSTERS.isFullyRecovered(db)
                && CLUSTERS.agent(primary()).isPrimary()
                && agents().stream()
                                .filter(agent -> agent.isFollowing(CLUSTERS.agent(primary())))
                                .count()
                        == 2);
    }

    private void assertRestoredOn(String letter) {
        awaitServing();
        assertThat(primary()).isEqualTo(agent(letter).node);
        assertThat(agent(letter).restoredBy).isPresent();
        assertThat(agents()).allMatch(agent -> agent.restoredBy.equals(agent(letter).restoredBy));
    }

    private void assertOldDataServes(Operation ended) {
        awaitServing();
        assertThat(ended.outcome().orElseThrow()).endsWith("The cluster's data is unchanged.");
        assertThat(agents()).allMatch(agent -> agent.restoredBy.isEmpty() && agent.staged.isEmpty());
    }

    @Test
    void dryRunNamesBackupAndWalWithoutConfirmation() throws Exception {
        startCluster();

        mvc.perform(request("?dryRun=true", ""))
                .andExpect(status().isOk())
                .andExpect(jsonPath("$.plan.backup.label").value("B1"))
                .andExpect(jsonPath("$.plan.firstWalSegment").value("000000010000000000000001"))
                .andExpect(jsonPath("$.plan.lastWalSegment").value("000000010000000000000002"))
                .andExpect(jsonPath("$.plan.walBytes").value(32 << 20))
                .andExpect(jsonPath("$.operation.parameters.node").value(db + "-b"));

        assertThat(operationsOfType(BackupOperations.RESTORE)).isEmpty();
    }

    @Test
    void followsTimelineOfPrimary() throws Exception {
        startCluster();
        repository().addForeignTimeline();

        mvc.perform(request("?dryRun=true", ""))
                .andExpect(jsonPath("$.plan.lastWalSegment").value("000000010000000000000002"));
        startAndReach("suspend-failover");
        assertThat(FakeBackupAgent.of(agent("b")).jobs(JobAction.StageRestore.class))
                .extracting(job -> ((JobAction.StageRestore) job.action())
                        .history()
                        .orElseThrow()
                        .timeline())
                .containsExactly(1);
    }

    @Test
    void requiresTimelineOfForkedRepositoryWithoutPrimaryRecord() throws Exception {
        declareNewCluster();
        repository().addForeignTimeline();

        mvc.perform(request("?dryRun=true", "")).andExpect(jsonPath("$.code").value("target-not-recoverable"));
        mvc.perform(request("?dryRun=true", ", \"target\": {\"timeline\": 1}")).andExpect(status().isOk());
    }

    @Test
    void dryRunRejectsUnarchivedTargetWhileArchiverIsStalled() throws Exception {
        startCluster();
        String target = ", \"target\": {\"time\": \"" + CLUSTERS.now() + "\"}";
        mvc.perform(request("?dryRun=true", target)).andExpect(status().isOk());

        repository().oldestPendingAge = Optional.of(Duration.ofMinutes(2));

        mvc.perform(request("?dryRun=true", target))
                .andExpect(jsonPath("$.code").value("target-not-recoverable"));
    }

    @Test
    void dryRunRejectsLsnThatThePrimaryHasNotReached() throws Exception {
        startCluster();

        mvc.perform(request("?dryRun=true", ", \"target\": {\"lsn\": \"0/3000100\"}"))
                .andExpect(status().isOk());
        mvc.perform(request("?dryRun=true", ", \"target\": {\"lsn\": \"5/0\"}"))
                .andExpect(jsonPath("$.code").value("target-not-recoverable"));
    }

    @Test
    void namesTheFormatOfATargetTime() throws Exception {
        startCluster();

        mvc.perform(request("?dryRun=true", ", \"target\": {\"time\": \"2026-12-24 09:30:00+00\"}"))
                .andExpect(status().isBadRequest())
                .andExpect(jsonPath("$.errors[0].message").value(startsWith("must be an RFC 3339 time")));
    }

    @Test
    void requiresAdminScope() throws Exception {
        for (String path : List.of(PATH, "/api/v1/%72estores")) {
            mvc.perform(withBody("{}", withScope("operate", post(URI.create(path)))))
                    .andExpect(status().isForbidden());
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\"confirm\": null | confirmation-required | confirm",
                "\"confirm\": \"other\" | confirmation-required | confirm",
                "\"confirm\": \"DB\", \"node\": \"stranger\" | validation-failed | node",
                "\"confirm\": \"DB\", \"target\": {\"lsn\": \"0/1\", \"snapshot\": \"a\"} | validation-failed | target",
                "\"confirm\": \"DB\", \"target\": {\"time\": \"2001-01-01T00:00:00Z\"} | target-not-recoverable | target",
                "\"confirm\": \"DB\", \"target\": {\"time\": \"2999-01-01T00:00:00Z\"} | target-not-recoverable | target.time",
                "\"confirm\": \"DB\", \"target\": {\"snapshot\": \"missing\"} | target-not-recoverable | target"
            })
    void rejectsRequest(String fields, String code, String field) throws Exception {
        startCluster();

        mvc.perform(request("", ", " + fields))
                .andExpect(jsonPath("$.code").value(code))
                .andExpect(jsonPath("$.errors[0].field").value(field));

        assertThat(operationsOfType(BackupOperations.RESTORE)).isEmpty();
    }

    @Test
    void rejectsUnreadableRepositoryAndUnreachableAgentInAdvance() throws Exception {
        startCluster();

        repository().error = Optional.of("The encryption key is wrong");
        mvc.perform(confirmed())
                .andExpect(jsonPath("$.code").value("repository-unavailable"))
                .andExpect(jsonPath("$.detail", containsString("The encryption key is wrong")));
        agent("c").crash();
        mvc.perform(confirmed())
                .andExpect(jsonPath("$.code").value("cluster-not-ready"))
                .andExpect(jsonPath("$.detail", containsString(db + "-c")));

        assertThat(operationsOfType(BackupOperations.RESTORE)).isEmpty();
    }

    @Test
    void replaysRequestEvenIfItWouldNowBeRejected() throws Exception {
        startCluster();
        MockHttpServletRequestBuilder request = confirmed().header("Idempotency-Key", "restore-" + db);
        OperationId id = finish(accepted(mvc.perform(request))).id();
        repository().error = Optional.of("Connection refused");

        assertThat(accepted(mvc.perform(request))).isEqualTo(id);
        read(PATH + "?cluster=" + db).andExpect(jsonPath("$.items.length()").value(1));
    }

    @Test
    void restoresInPlaceAndClonesOtherNodes() throws Exception {
        startCluster();
        repository().held.add(JobAction.StageRestore.class);
        OperationId id = start();
        runUntil(() -> !FakeBackupAgent.of(agent("b")).runningJobs().isEmpty());

        read(PATH + "/" + id).andExpect(jsonPath("$.progress.percent").value(40));
        mvc.perform(confirmed()).andExpect(jsonPath("$.code").value("operation-in-progress"));
        assertThat(agent("a").isPrimary()).isTrue();
        repository().held.clear();

        assertThat(finish(id).state()).isEqualTo(OperationState.SUCCEEDED);
        assertRestoredOn("b");
        assertThat(CLUSTERS.primary(db).record().primaryState().timeline()).isEqualTo(2);
        assertThat(agent("b").isArchiving()).isTrue();
        assertThat(FakeBackupAgent.of(agent("a")).jobs(JobAction.ArchiveWal.class))
                .hasSize(2);
        assertThat(events("RESTORE_.*|CLUSTER_RESTORED|NODE_CLONED|FAILOVER_.*"))
                .containsExactly("RESTORE_CUTOVER_STARTED", "CLUSTER_RESTORED", "NODE_CLONED", "NODE_CLONED");
        assertThat(operation(id).toString() + CLUSTERS.events(db)).doesNotContain("SECRET");

        postAs("operate", "/switchover", "{}").andExpect(status().isAccepted());
        awaitServing();
        assertThat(primary()).isNotEqualTo(agent("b").node);
    }

    @Test
    void restoresOnThePrimaryIfRequested() throws Exception {
        startCluster();

        finish(accepted(mvc.perform(request("", ", \"confirm\": \"DB\", \"node\": \"DB-a\""))));

        assertRestoredOn("a");
    }

    @Test
    void rejectsDatabaseWithTablespacesAndShowsNoWindow() throws Exception {
        startCluster();
        repository().hasTablespaces = true;

        read(path("/backups"))
                .andExpect(jsonPath("$.backups.length()").value(1))
                .andExpect(jsonPath("$.windows").isEmpty())
                .andExpect(jsonPath("$.archivedUntil").doesNotExist())
                .andExpect(jsonPath("$.problems[0]", containsString("Without Holdfast")));
        for (var request : List.of(request("?dryRun=true", ""), confirmed())) {
            mvc.perform(request)
                    .andExpect(jsonPath("$.code").value("target-not-recoverable"))
                    .andExpect(content().string(containsString("tablespaces")));
        }
    }

    @Test
    void reportsDroppedTablespaceUntilNextBackup() throws Exception {
        startCluster();
        Backup backup = repository().backups.getFirst();
        Lsn seenWithout = new Lsn(backup.stopLsn().value() + 100);
        repository()
                .tablespaces
                .add(new TablespaceUse(
                        1, seenWithout, backup.completedAt().plusSeconds(5), new Lsn(seenWithout.value() + 100)));

        read(path("/backups"))
                .andExpect(jsonPath("$.windows[0].untilLsn").value(seenWithout.toString()))
                .andExpect(jsonPath("$.archivedUntil").doesNotExist())
                .andExpect(jsonPath("$.problems[0]", containsString("Take a full backup")));
        mvc.perform(request("?dryRun=true", ""))
                .andExpect(jsonPath("$.code").value("target-not-recoverable"))
                .andExpect(content().string(containsString("had a tablespace")));

        repository().add(BackupType.FULL, Optional.empty());

        read(path("/backups"))
                .andExpect(jsonPath("$.archivedUntil").exists())
                .andExpect(jsonPath("$.problems").isEmpty());
        mvc.perform(request("?dryRun=true", "")).andExpect(status().isOk());
    }

    @Test
    void needsTargetIfRunningPrimaryCannotArchiveItsLastWal() throws Exception {
        startCluster();
        repository().failing.add(JobAction.ArchiveWal.class);

        Operation restore = finish(start());

        assertThat(restore.state()).isEqualTo(OperationState.FAILED);
        assertThat(restore.outcome().orElseThrow()).contains("explicit target", "No space left on device");
        assertOldDataServes(restore);

        finish(accepted(mvc.perform(request("", ", \"confirm\": \"DB\", \"target\": {\"lsn\": \"0/2000000\"}"))));
        assertRestoredOn("b");
    }

    @Test
    void warnsIfStoppedPrimaryCouldNotArchiveItsLastWal() throws Exception {
        startCluster();
        repository().failing.add(JobAction.ArchiveWal.class);
        agents().forEach(agent -> agent.state = PostgresState.CRASHED);
        OperationId id = start();
        CLUSTERS.await(db, () -> {
            operations().runOnce();
            return isSuspended();
        });

        Operation restore = finish(id);

        assertThat(restore.state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(restore.outcome().orElseThrow()).contains("had not archived are missing", "No space left on device");
    }

    @Test
    void skipsRetentionWhileRestoreReadsTheRepository() throws Exception {
        startCluster();
        repository().held.add(JobAction.StageRestore.class);
        startAndReach("recover");

        Operation backup = finish(accepted(postAs("operate", "/backups", "")));

        assertThat(backup.state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(FakeBackupAgent.of(agent("a")).jobs(JobAction.ApplyRetention.class))
                .isEmpty();
    }

    @Test
    void cancelsRetentionWhenRestoreStarts() throws Exception {
        startCluster();
        repository().held.addAll(List.of(JobAction.ApplyRetention.class, JobAction.StageRestore.class));
        OperationId backup = accepted(postAs("operate", "/backups", ""));
        runUntil(() -> !FakeBackupAgent.of(agent("a"))
                .jobs(JobAction.ApplyRetention.class)
                .isEmpty());

        startAndReach("recover");

        assertThat(finish(backup).state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(FakeBackupAgent.of(agent("a")).runningJobs()).isEmpty();
    }

    @Test
    void cancelsDeletionWhenRestoreStarts() throws Exception {
        startCluster();
        repository().add(BackupType.FULL, Optional.empty());
        repository().held.addAll(List.of(JobAction.DeleteBackups.class, JobAction.StageRestore.class));
        OperationId deletion =
                accepted(mvc.perform(withScope("admin", delete("/api/v1/clusters/" + db + "/backups/B1"))));
        runUntil(() -> !FakeBackupAgent.of(agent("a"))
                .jobs(JobAction.DeleteBackups.class)
                .isEmpty());

        startAndReach("recover");

        assertThat(finish(deletion).state()).isEqualTo(OperationState.FAILED);
        assertThat(FakeBackupAgent.of(agent("a")).runningJobs()).isEmpty();
    }

    @Test
    void skipsRetentionWhileAnotherClusterRestoresItsStanza() throws Exception {
        BackupSettings settings = HoldfastJson.jsonMapper().readValue("""
                {"repository": {"directory": "/backups"}, "pgbackrest": {"stanza": "main"}}""", BackupSettings.class);
        startWithBackups(settings);
        ClusterId copy = CLUSTERS.declare(db + "-copy");
        CLUSTERS.declareBackups(copy, Optional.of(BACKUPS), PostgresClusterSpec.Bootstrap.RESTORE);
        FakeBackupAgent.Repository storage = FakeBackupAgent.of(CLUSTERS.agent(copy, "a")).repository;
        storage.add(BackupType.FULL, Optional.empty());
        storage.held.add(JobAction.StageRestore.class);
        OperationId restore = accepted(mvc.perform(
                withBody("{\"cluster\": \"" + copy + "\", \"source\": \"main\"}", withScope("admin", post(PATH)))));
        try {
            finish(accepted(postAs("operate", "/backups", "")));

            assertThat(FakeBackupAgent.of(agent("a")).jobs(JobAction.ApplyRetention.class))
                    .isEmpty();
        } finally {
            cancel(restore);
            finish(restore);
            CLUSTERS.delete(copy);
        }
    }

    @Test
    void restoredServerWaitsForStandbysFromItsFirstCommit() throws Exception {
        startCluster();

        startAndReach("adopt-primary");

        assertThat(agent("b").syncQuorum).isEqualTo(new SyncQuorum(1, Set.of(agent("a").node, agent("c").node)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"archive-wal", "recover", "archive-last-wal", "suspend-failover", "fence"})
    void cancellationBeforeInstallKeepsOldData(String step) throws Exception {
        startCluster();
        OperationId id = startAndReach(step);
        // The step has had its effect, but the operation has not recorded that.
        CLUSTERS.await(db, () -> switch (step) {
            case "recover" -> !agent("b").staged.isEmpty();
            case "suspend-failover" -> isSuspended();
            case "fence" -> isFencedEverywhere();
            default -> true;
        });

        cancel(id);

        assertThat(finish(id).state()).isEqualTo(OperationState.CANCELLED);
        assertOldDataServes(operation(id));
    }

    @ParameterizedTest
    @ValueSource(strings = {"install", "adopt-primary", "await-standbys"})
    void cancellationAfterInstallCompletesTheCutover(String step) throws Exception {
        startCluster();
        OperationId id = startAndReach(step);

        cancel(id);

        assertThat(finish(id).outcome().orElseThrow()).contains("The restored data is in service");
        assertRestoredOn("b");
    }

    @Test
    void anotherControllerResumesAtEveryStepWithoutRepeatingEffects() throws Exception {
        startCluster();
        OperationId id = start();

        for (OperationStep step : operation(id).steps()) {
            runUntil(() -> stateOf(id, step.id()) != StepState.PENDING);
            operations().stop();
        }

        assertThat(finish(id).state()).isEqualTo(OperationState.SUCCEEDED);
        assertRestoredOn("b");
        assertThat(FakeBackupAgent.of(agent("b")).jobs(JobAction.StageRestore.class))
                .hasSize(1);
        assertThat(events("RESTORE_.*|CLUSTER_RESTORED"))
                .containsExactly("RESTORE_CUTOVER_STARTED", "CLUSTER_RESTORED");
        assertThat(CLUSTERS.epoch(db)).isEqualTo(3);
    }

    @Test
    void failedRecoveryStopsNoServer() throws Exception {
        startCluster();
        repository().failing.add(JobAction.StageRestore.class);

        Operation restore = finish(start());

        assertThat(restore.state()).isEqualTo(OperationState.FAILED);
        assertThat(restore.outcome().orElseThrow()).contains("No space left on device");
        assertThat(CLUSTERS.epoch(db)).isEqualTo(1);
        assertOldDataServes(restore);
    }

    @Test
    void failedFenceStartsOldPrimaryAgain() throws Exception {
        startCluster();
        agent("c").failingCommands.add(CommandAction.Fence.class);

        Operation restore = finish(start());

        assertThat(restore.outcome().orElseThrow()).contains("Cannot stop the server of " + db + "-c");
        assertThat(events("RESTORE_.*")).containsExactly("RESTORE_CUTOVER_STARTED", "RESTORE_CUTOVER_CANCELED");
        assertOldDataServes(restore);
    }

    @ParameterizedTest
    @ValueSource(strings = {"recover", "suspend-failover"})
    void installsNothingIfAnAgentBecomesUnreachableAfter(String step) throws Exception {
        startCluster();
        OperationId id = startAndReach(step);
        CLUSTERS.await(db, () -> step.equals("recover") || isSuspended());
        agent("c").unreachable = true;

        fastForwardUntil(() -> operation(id).steps().stream().anyMatch(each -> each.state() == StepState.FAILED));
        agent("c").reconnect();

        assertThat(finish(id).outcome().orElseThrow()).contains(db + "-c must respond");
        assertThat(events("RESTORE_CUTOVER_STARTED")).hasSize(step.equals("recover") ? 0 : 1);
        assertOldDataServes(operation(id));
    }

    @Test
    void failoverDuringRecoveryFailsTheRestore() throws Exception {
        startCluster();
        OperationId id = startAndReach("recover");

        failOver();
        agent("a").reconnect();
        CLUSTERS.setVerdict(db, agent("a").node, HealthStatus.HEALTHY);

        assertThat(finish(id).outcome().orElseThrow()).contains("A failover happened during the restore");
        assertOldDataServes(operation(id));
    }

    @Test
    void failoverControllerDoesNothingDuringCutover() throws Exception {
        startCluster();
        OperationId id = startAndReach("fence");
        CLUSTERS.await(db, this::isFencedEverywhere);
        PrimaryRecord suspended = CLUSTERS.primary(db).record();
        List<List<AgentCommand>> commands =
                agents().stream().map(FakeAgent::commands).toList();

        CLUSTERS.setVerdict(db, agent("a").node, HealthStatus.UNHEALTHY);
        skipTime(Duration.ofSeconds(20));
        postAs("admin", "/failover", "{\"allowDataLoss\": true, \"reason\": \"down\"}")
                .andExpect(jsonPath("$.rejection").value("RESTORE_IN_PROGRESS"));
        assertRejected("/switchover", "{}", "RESTORE_IN_PROGRESS", id.toString());
        assertRejected("/failover/acknowledge", "", "RESTORE_IN_PROGRESS", id.toString());
        AtomicInteger rounds = new AtomicInteger();
        reconcileUntil(() -> rounds.incrementAndGet() > 15);

        assertThat(CLUSTERS.primary(db).record()).isEqualTo(suspended);
        assertThat(agents().stream().map(FakeAgent::commands)).isEqualTo(commands);
        finish(id);
        assertRestoredOn("b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"fence", "install"})
    void staysDownUntilAnotherRestoreIfRestoredServerFailsAfter(String step) throws Exception {
        startCluster();
        OperationId id = startAndReach(step);
        CLUSTERS.await(db, () -> step.equals("fence") || agent("b").isPrimary());
        agent("b").failingCommands.add(CommandAction.Restore.class);

        fastForwardUntil(() -> operation(id).state().isFinal());

        assertThat(operation(id).state()).isEqualTo(OperationState.FAILED);
        assertThat(operation(id).outcome().orElseThrow()).contains("On " + db + "-b: failed", "stays down");
        OperationId canceled = startAndReach("fence");
        cancel(canceled);
        assertThat(finish(canceled).outcome().orElseThrow()).contains("stays down");
        assertThat(isSuspended()).isTrue();
        assertThat(agent("a").isPrimary()).isFalse();

        Operation retry = finish(accepted(mvc.perform(request("", ", \"confirm\": \"DB\", \"node\": \"DB-c\""))));

        assertThat(retry.state()).isEqualTo(OperationState.SUCCEEDED);
        assertRestoredOn("c");
    }

    @Test
    void succeedsOnlyWhenEveryReachableNodeIsCloned() throws Exception {
        startCluster();
        agent("c").failingCommands.add(CommandAction.Reinitialize.class);
        OperationId id = startAndReach("await-standbys");
        runUntil(
                () -> !CLUSTERS.primary(db).record().primaryState().guaranteed().guaranteesNothing());
        AtomicInteger rounds = new AtomicInteger();
        runUntil(() -> rounds.incrementAndGet() > 15);
        assertThat(operation(id).state()).isEqualTo(OperationState.RUNNING);

        agent("c").unreachable = true;

        assertThat(finish(id).state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(operation(id).outcome().orElseThrow()).contains("[" + db + "-c] did not respond");
    }

    @Test
    void failsIfTheRestoredPrimaryNeverServes() throws Exception {
        startCluster();
        agents().forEach(agent -> agent.failingCommands.add(CommandAction.Reinitialize.class));
        OperationId id = startAndReach("await-standbys");
        agent("b").crash();

        skipTime(Duration.ofDays(3));
        fastForwardUntil(() -> operation(id).state().isFinal());

        assertThat(stateOf(id, "await-standbys")).isEqualTo(StepState.FAILED);
        assertThat(operation(id).state()).isEqualTo(OperationState.FAILED);
    }

    @Test
    void doesNotReportSuccessIfClusterIsDeclaredAgainDuringCutover() throws Exception {
        startCluster();
        CLUSTERS.setVerdict(db, agent("b").node, HealthStatus.UNHEALTHY);
        OperationId id = accepted(mvc.perform(request("", ", \"confirm\": \"DB\", \"node\": \"DB-b\"")));
        runUntil(() -> stateOf(id, "adopt-primary") == StepState.RUNNING);

        CLUSTERS.delete(db);
        CLUSTERS.redeclare(db);
        CLUSTERS.await(db, () -> {
            operations().runOnce();
            skipTime(Duration.ofSeconds(4));
            return operation(id).state().isFinal();
        });

        assertThat(operation(id).state()).isEqualTo(OperationState.FAILED);
        assertThat(stateOf(id, "adopt-primary")).isEqualTo(StepState.FAILED);
    }

    @Test
    void restoresNewClusterFromTheBackupsOfDeletedOne() throws Exception {
        declareNewCluster();
        read(path("/explain")).andExpect(content().string(containsString("bootstrap is RESTORE")));

        Operation restore = finish(accepted(mvc.perform(request("", ", \"source\": \"gone\""))));

        assertThat(restore.state()).isEqualTo(OperationState.SUCCEEDED);
        assertRestoredOn("a");
        assertThat(FakeBackupAgent.of(agent("a")).jobs(JobAction.StageRestore.class))
                .extracting(JobRequest::location)
                .containsExactly(new BackupLocation(new ClusterId("gone"), BACKUPS));
        assertThat(agents().stream().flatMap(agent -> agent.commands().stream()))
                .noneMatch(command -> command.action() instanceof CommandAction.Create);
    }

    @Test
    void doesNotRepeatInstallOnceNewClusterIsBootstrapped() throws Exception {
        declareNewCluster();
        OperationId id = startAndReach("install");
        awaitSteady();

        operations().stop();

        assertThat(finish(id).state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(agent("a").commands())
                .filteredOn(command -> command.action() instanceof CommandAction.Restore)
                .hasSize(1);
    }

    @Test
    void newClusterKeepsDataThatIsAlreadyOnANode() throws Exception {
        declareNewCluster();
        agent("c").state = PostgresState.STOPPED;

        Operation restore = finish(accepted(mvc.perform(request("", ""))));

        assertThat(restore.state()).isEqualTo(OperationState.FAILED);
        assertThat(restore.outcome().orElseThrow()).contains("[" + db + "-c] already have a database");
        assertThat(agents()).allMatch(agent -> agent.commands().isEmpty() && agent.staged.isEmpty());
    }

    @Test
    void rejectsClusterThatIsAboutToCreateAnEmptyDatabase() throws Exception {
        CLUSTERS.declareBackups(db, Optional.of(BACKUPS), PostgresClusterSpec.Bootstrap.INITDB);

        mvc.perform(request("", ""))
                .andExpect(jsonPath("$.code").value("no-primary"))
                .andExpect(jsonPath("$.detail", containsString("bootstrap: RESTORE")));
    }
}
