package dev.holdfast.failover.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.not;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.delete;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.content;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import dev.holdfast.api.backup.JobAction;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.json.StoredFormat;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupSchedule;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.model.recovery.BackupDefect;
import dev.holdfast.model.recovery.VerificationReport;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.platform.declaration.AppliedBackups;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationState;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.ResultActions;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;

/** Tests backups, snapshots, verification and their schedules through the API. */
class BackupsApiTest extends RecoveryApiTestBase {

    @Autowired
    private MeterRegistry meters;

    @Autowired
    private BackupQueries queries;

    private ResultActions backupStatus() throws Exception {
        return read(path("/backups")).andExpect(status().isOk());
    }

    private OperationId startHeldBackup() throws Exception {
        repository().held.add(JobAction.TakeBackup.class);
        OperationId id = accepted(postAs("operate", "/backups", ""));
        runUntil(() -> !FakeBackupAgent.of(agent("a")).runningJobs().isEmpty());
        return id;
    }

    private void reconcileBackupsUntil(BooleanSupplier condition) {
        runUntil(() -> {
            backupReconciler().runOnce();
            return condition.getAsBoolean();
        });
    }

    private double gauge(String name) {
        return meters.get("holdfast.backups." + name)
                .tag("cluster", db.value())
                .gauge()
                .value();
    }

    private ResultActions takeSnapshot(String name) throws Exception {
        return mvc.perform(withBody(
                "{\"cluster\": \"%s\", \"name\": \"%s\"}".formatted(db, name),
                withScope("operate", post("/api/v1/snapshots"))));
    }

    @Test
    void storedStateIsUnchanged() {
        StoredFormat.verify(BackupState.TYPE.kind(), BackupState.class);
    }

    @Test
    void rejectsClusterWithoutBackups() throws Exception {
        for (ResultActions response : List.of(
                read(path("/backups")),
                postAs("operate", "/backups", ""),
                postAs("operate", "/backups/verifications", ""),
                takeSnapshot("one"))) {
            response.andExpect(status().isConflict())
                    .andExpect(jsonPath("$.code").value("backups-not-configured"));
        }
        read("/api/v1/clusters/unknown/backups").andExpect(status().isNotFound());
    }

    @Test
    void takesBackupOnPrimaryAndAppliesRetention() throws Exception {
        startWithBackups(BACKUPS);
        postAs("read", "/backups", "").andExpect(status().isForbidden());
        postAs("operate", "/backups?dryRun=true", "").andExpect(status().isOk());
        assertThat(operationsOfType(BackupOperations.BACKUP)).isEmpty();

        Operation backup = finish(accepted(postAs("operate", "/backups", "{\"type\": \"INCREMENTAL\"}")));

        assertThat(backup.state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(backup.outcome()).contains("Took backup B1. Finished ApplyRetention.");
        assertThat(FakeBackupAgent.of(agent("a")).jobs(JobAction.TakeBackup.class))
                .hasSize(1);
        backupStatus()
                .andExpect(jsonPath("$.repository").value("/backups"))
                .andExpect(jsonPath("$.archiving").value(true))
                .andExpect(jsonPath("$.backups[0].type").value("INCREMENTAL"))
                .andExpect(jsonPath("$.windows[0].untilLsn").value("0/3000000"))
                .andExpect(jsonPath("$.running").doesNotExist())
                .andExpect(jsonPath("$.problems").isEmpty())
                .andExpect(content().string(not(containsString("SECRET"))));
        assertThat(backup.toString() + CLUSTERS.events(db)).doesNotContain("SECRET");
    }

    @Test
    void reportsStalledArchiver() throws Exception {
        startWithBackups(BACKUPS);
        repository().add(BackupType.FULL, Optional.empty());
        repository().oldestPendingAge = Optional.of(Duration.ofSeconds(5));
        backupStatus().andExpect(jsonPath("$.problems").isEmpty());

        repository().oldestPendingAge = Optional.of(Duration.ofSeconds(75));

        backupStatus()
                .andExpect(jsonPath("$.archiving").value(false))
                .andExpect(jsonPath("$.problems[0]").value(containsString("has waited for 75 s")));
        reconcileBackupsUntil(() -> meters.find("holdfast.backups.problems")
                        .tag("cluster", db.value())
                        .gauge()
                != null);
        assertThat(gauge("problems")).isPositive();
    }

    @Test
    void reportsTimelineThatClusterNeverHad() throws Exception {
        startWithBackups(BACKUPS);
        repository().add(BackupType.FULL, Optional.empty());
        repository().addForeignTimeline();

        backupStatus()
                .andExpect(jsonPath("$.problems[0]").value(containsString("timeline 2, which the cluster never had")))
                .andExpect(jsonPath("$.windows[*].timeline").value(1));
    }

    @Test
    void archiveOfIdleDatabaseIsCurrentOnlyIfPrimaryConfirmsIt() throws Exception {
        startWithBackups(BACKUPS);
        repository().add(BackupType.FULL, Optional.empty());
        Instant confirmed = CLUSTERS.now();
        BackupStatus unconfirmed = queries.status(db);
        assertThat(unconfirmed.archivedUntil())
                .contains(unconfirmed.windows().getLast().until());

        repository().completeUntil = Optional.of(confirmed);

        assertThat(queries.status(db).archivedUntil()).contains(confirmed);
        repository().completeUntil = Optional.of(confirmed.plusSeconds(3600));
        assertThat(queries.status(db).archivedUntil().orElseThrow()).isBeforeOrEqualTo(CLUSTERS.now());
        finish(accepted(postAs("operate", "/backups/verifications", "")));
        VerificationReport report = queries.status(db).lastVerification().orElseThrow();
        assertThat(report.archivedUntil()).contains(report.startedAt());
    }

    @Test
    void showsProgressAndCancelsJob() throws Exception {
        startWithBackups(BACKUPS);
        OperationId id = startHeldBackup();

        backupStatus()
                .andExpect(jsonPath("$.running.operation").value(id.toString()))
                .andExpect(jsonPath("$.running.progress.node").value(db + "-a"))
                .andExpect(jsonPath("$.running.progress.percent").value(40));
        postAs("operate", "/backups", "").andExpect(jsonPath("$.code").value("operation-in-progress"));
        cancel(id);

        assertThat(finish(id).state()).isEqualTo(OperationState.CANCELLED);
        assertThat(FakeBackupAgent.of(agent("a")).runningJobs()).isEmpty();
        assertThat(FakeBackupAgent.of(agent("a")).jobs(JobAction.ApplyRetention.class))
                .isEmpty();
    }

    @Test
    void anotherControllerContinuesTheSameJob() throws Exception {
        startWithBackups(BACKUPS);
        OperationId id = startHeldBackup();

        operations().stop();
        repository().held.clear();

        assertThat(finish(id).state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(FakeBackupAgent.of(agent("a")).jobs(JobAction.TakeBackup.class))
                .hasSize(1);
    }

    @Test
    void backupDoesNotBlockFailoverAndIsRepeatedOnNewPrimary() throws Exception {
        startWithBackups(BACKUPS);
        OperationId id = startHeldBackup();

        failOver();
        repository().held.clear();

        assertThat(finish(id).state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(FakeBackupAgent.of(CLUSTERS.agent(primary())).jobs(JobAction.TakeBackup.class))
                .hasSize(1);
        assertThat(repository().backups).hasSize(1);
    }

    @Test
    void backupDoesNotBlockSwitchoverOrDrain() throws Exception {
        startWithBackups(BACKUPS);
        startHeldBackup();

        postAs("operate", "/switchover?dryRun=true", "{}").andExpect(status().isOk());
        mvc.perform(withScope("operate", post("/api/v1/nodes/" + db + "-c/drain?dryRun=true")))
                .andExpect(status().isOk());
    }

    @Test
    void reportsFailedBackupAndDeletesNothing() throws Exception {
        startWithBackups(BACKUPS);
        repository().failing.add(JobAction.TakeBackup.class);
        OperationId id = accepted(postAs("operate", "/backups", ""));

        fastForwardUntil(() -> operation(id).state().isFinal());

        assertThat(operation(id).state()).isEqualTo(OperationState.FAILED);
        assertThat(FakeBackupAgent.of(agent("a")).jobs(JobAction.TakeBackup.class))
                .hasSize(3);
        assertThat(FakeBackupAgent.of(agent("a")).jobs(JobAction.ApplyRetention.class))
                .isEmpty();
        backupStatus().andExpect(jsonPath("$.problems", hasItem(containsString("No space left on device"))));
    }

    @Test
    void corruptBackupIsNotRetriedAndStaysProblemUntilCleanOne() throws Exception {
        startWithBackups(BACKUPS);
        repository().add(BackupType.FULL, Optional.empty());
        repository().hasInvalidPages = true;
        OperationId id = accepted(postAs("operate", "/backups", ""));

        fastForwardUntil(() -> operation(id).state().isFinal());

        assertThat(operation(id).state()).isEqualTo(OperationState.FAILED);
        assertThat(FakeBackupAgent.of(agent("a")).jobs(JobAction.TakeBackup.class))
                .hasSize(1);
        assertThat(FakeBackupAgent.of(agent("a")).jobs(JobAction.ApplyRetention.class))
                .isEmpty();
        backupStatus()
                .andExpect(jsonPath("$.backups[1].integrity").value("CORRUPT"))
                .andExpect(jsonPath("$.problems", hasItem(containsString("Repair the database"))));
        reconcileBackupsUntil(() -> meters.find("holdfast.backups.last.completed")
                        .tag("cluster", db.value())
                        .gauge()
                != null);
        assertThat(gauge("last.completed")).isEqualTo((double)
                repository().backups.getFirst().completedAt().getEpochSecond());

        repository().hasInvalidPages = false;
        finish(accepted(postAs("operate", "/backups", "")));
        backupStatus().andExpect(jsonPath("$.problems").isEmpty());
    }

    @Test
    void canceledBackupDoesNotHideEarlierFailure() throws Exception {
        startWithBackups(BACKUPS);
        repository().failing.add(JobAction.TakeBackup.class);
        OperationId failed = accepted(postAs("operate", "/backups", ""));
        fastForwardUntil(() -> operation(failed).state().isFinal());

        OperationId canceled = startHeldBackup();
        cancel(canceled);
        finish(canceled);

        backupStatus().andExpect(jsonPath("$.problems", hasItem(containsString("No space left on device"))));
    }

    @Test
    void verificationWithoutReportIsProblem() throws Exception {
        startWithBackups(BACKUPS);
        repository().add(BackupType.FULL, Optional.empty());
        finish(accepted(postAs("operate", "/backups/verifications", "")));
        OperationId id = accepted(postAs("operate", "/backups/verifications", ""));
        agent("b").crash();

        fastForwardUntil(() -> operation(id).state().isFinal());

        backupStatus().andExpect(jsonPath("$.problems", hasItem(containsString("The last verification failed"))));
    }

    @Test
    void deletesBackupOnlyIfItIsNotNeeded() throws Exception {
        startWithBackups(BACKUPS);
        repository().add(BackupType.FULL, Optional.empty());
        Backup differential = repository().add(BackupType.DIFFERENTIAL, Optional.empty());
        repository().backups.set(1, differential.withDependsOn(List.of("B1")));
        deleteBackup("admin", "B1?cascade=true")
                .andExpect(jsonPath("$.code").value("backup-still-needed"))
                .andExpect(jsonPath("$.detail", containsString("No other backup")));
        repository().add(BackupType.FULL, Optional.of("kept"));

        deleteBackup("operate", "B2").andExpect(status().isForbidden());
        deleteBackup("admin", "B9").andExpect(jsonPath("$.code").value("backup-not-found"));
        deleteBackup("admin", "B3").andExpect(jsonPath("$.detail", containsString("is the snapshot kept")));
        deleteBackup("admin", "B1").andExpect(jsonPath("$.detail", containsString("depend on it: B2")));
        deleteBackup("admin", "B1?cascade=true&dryRun=true")
                .andExpect(status().isOk())
                .andExpect(jsonPath("$.parameters.labels[1]").value("B2"));
        repository().error = Optional.of("Connection refused");
        deleteBackup("admin", "B2").andExpect(jsonPath("$.code").value("repository-unavailable"));
        repository().error = Optional.empty();
        assertThat(operationsOfType(BackupOperations.BACKUP_DELETION)).isEmpty();

        assertThat(finish(accepted(deleteBackup("admin", "B1?cascade=true"))).state())
                .isEqualTo(OperationState.SUCCEEDED);
        assertThat(repository().backups).extracting(Backup::label).containsExactly("B3");
    }

    private ResultActions deleteBackup(String scope, String labelAndQuery) throws Exception {
        return mvc.perform(withScope(scope, delete(path("/backups/" + labelAndQuery))));
    }

    @Test
    void listsRepositoryThroughAnotherNodeIfAnAgentIsUnreachable() throws Exception {
        startWithBackups(BACKUPS);
        repository().add(BackupType.FULL, Optional.empty());
        agent("b").crash();

        backupStatus()
                .andExpect(jsonPath("$.backups[0].label").value("B1"))
                .andExpect(jsonPath("$.problems[0]", containsString("The agent of " + db + "-b is unreachable")));
    }

    @Test
    void configuresEveryAgentAndTakesFirstBackupOnce() {
        startWithBackups(BACKUPS);

        reconcileBackupsUntil(() -> !operationsOfType(BackupOperations.BACKUP).isEmpty());
        finish(operationsOfType(BackupOperations.BACKUP).getFirst().id());
        skipTime(Duration.ofMinutes(10));
        backupReconciler().runOnce();

        assertThat(agents())
                .allMatch(agent -> FakeBackupAgent.of(agent)
                        .archive
                        .equals(Optional.of(
                                new BackupLocation(db, BACKUPS).all().getFirst())));
        assertThat(operationsOfType(BackupOperations.BACKUP)).hasSize(1);
        assertThat(events("BACKUPS_.*")).containsExactly("BACKUPS_ENABLED", "BACKUPS_RUNNING");
        Backup first = repository().backups.getFirst();
        assertThat(first.type()).isEqualTo(BackupType.FULL);
        assertThat(gauge("last.completed"))
                .isEqualTo((double) first.completedAt().getEpochSecond());
        assertThat(gauge("recoverable.until")).isGreaterThan(gauge("last.completed"));
        assertThat(gauge("last.verified")).isZero();
        assertThat(gauge("size")).isEqualTo(100);
        assertThat(gauge("problems")).isZero();
    }

    @Test
    void confirmsBackupsOnlyWhileTheyRun() {
        Supplier<Optional<Boolean>> running = () -> CLUSTERS.store.read(
                view -> view.resource(AppliedBackups.TYPE, db).map(AppliedBackups::running));
        startWithBackups(BACKUPS);
        reconcileBackupsUntil(() -> running.get().isPresent());
        assertThat(running.get()).as("there is no backup yet").contains(false);

        repository().add(BackupType.FULL, Optional.empty());
        reconcileBackupsUntil(() -> running.get().orElseThrow());

        repository().error = Optional.of("Connection refused");
        backupReconciler().runOnce();
        skipTime(Duration.ofMinutes(2));
        backupReconciler().runOnce();
        assertThat(running.get()).contains(false);
    }

    @Test
    void journalsProblemOnlyAfterItHasLasted() throws Exception {
        startWithBackups(BACKUPS);
        repository().add(BackupType.FULL, Optional.empty());
        reconcileBackupsUntil(() -> !events("BACKUPS_ENABLED").isEmpty());

        repository().error = Optional.of("Connection refused");
        backupReconciler().runOnce();
        assertThat(events("BACKUPS_DEGRADED")).isEmpty();
        assertThat(gauge("pending.segments")).isEqualTo(7);
        assertThat(gauge("problems")).isPositive();
        backupStatus()
                .andExpect(jsonPath("$.archiving").value(false))
                .andExpect(jsonPath("$.problems[0]", containsString("cannot archive WAL: Connection refused")));

        skipTime(Duration.ofMinutes(2));
        backupReconciler().runOnce();
        backupReconciler().runOnce();
        repository().error = Optional.empty();
        backupReconciler().runOnce();

        assertThat(events("BACKUPS_.*")).containsExactly("BACKUPS_ENABLED", "BACKUPS_DEGRADED", "BACKUPS_RECOVERED");
        assertThat(operationsOfType(BackupOperations.BACKUP))
                .as("an unreadable repository is not an empty one")
                .isEmpty();
    }

    @Test
    void removesSettingsFromAllAgentsWhenBackupsAreDisabled() {
        startWithBackups(BACKUPS);
        repository().add(BackupType.FULL, Optional.empty());
        reconcileBackupsUntil(() -> !events("BACKUPS_ENABLED").isEmpty());

        CLUSTERS.declareBackups(db, Optional.empty(), PostgresClusterSpec.Bootstrap.INITDB);
        backupReconciler().runOnce();
        assertThat(events("BACKUPS_DISABLED")).as("the servers still archive").isEmpty();
        reconcileBackupsUntil(() -> !events("BACKUPS_DISABLED").isEmpty());

        assertThat(agents()).allMatch(agent -> FakeBackupAgent.of(agent).archive.isEmpty());
        assertThat(meters.find("holdfast.backups.size")
                        .tag("cluster", db.value())
                        .gauge())
                .isNull();
        assertThat(repository().backups).hasSize(1);
    }

    @Test
    void schedulesContinueAfterFailover() {
        BackupSchedule hourly = new BackupSchedule(
                Optional.empty(),
                Optional.of("0 * * * *"),
                Optional.empty(),
                Optional.of("0 * * * *"),
                "Europe/Berlin");
        startWithBackups(BACKUPS.withSchedule(hourly));
        repository().add(BackupType.FULL, Optional.empty());
        scheduler().runOnce();
        failOver();

        skipTime(Duration.ofHours(1));
        runUntil(() -> {
            scheduler().runOnce();
            return repository().backups.size() > 1 && !events("BACKUP_VERIFIED").isEmpty();
        });

        assertThat(repository().backups.get(1).type()).isEqualTo(BackupType.DIFFERENTIAL);
        assertThat(FakeBackupAgent.of(CLUSTERS.agent(primary())).jobs(JobAction.TakeBackup.class))
                .isNotEmpty();
        assertThat(operationsOfType(BackupOperations.BACKUP).getFirst().startedBy())
                .isEqualTo("schedule/backups/" + db + "/differential");
    }

    @Test
    void passedVerificationDoesNotHideFailureThatIsStillMarked() throws Exception {
        startWithBackups(BACKUPS);
        Backup backup = repository().add(BackupType.FULL, Optional.empty());
        BackupDefect failure = new BackupDefect(BackupDefect.Kind.FAILED_VERIFICATION, "Query q returned f.");
        repository().backups.set(0, backup.withDefect(Optional.of(failure)));

        finish(accepted(postAs("operate", "/backups/verifications", "{\"target\": {\"lsn\": \"0/2000000\"}}")));

        assertThat(queries.status(db).problems())
                .containsExactly("An earlier verification failed. Backup B1 has not passed since. Query q returned f.");
    }

    @Test
    void verifiesOnStandbyAndKeepsTheLastReport() throws Exception {
        startWithBackups(BACKUPS);
        repository().add(BackupType.FULL, Optional.empty());

        Operation passed =
                finish(accepted(postAs("operate", "/backups/verifications", "{\"target\": {\"lsn\": \"0/2000000\"}}")));

        assertThat(passed.state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(FakeBackupAgent.of(agent("b")).jobs(JobAction.VerifyBackup.class))
                .extracting(request ->
                        ((JobAction.VerifyBackup) request.action()).target().describe())
                .containsExactly("LSN 0/2000000");
        backupStatus()
                .andExpect(jsonPath("$.lastVerification.backup").value("B1"))
                .andExpect(jsonPath("$.lastVerification.restoreDuration").value("3s"))
                .andExpect(jsonPath("$.problems").isEmpty());

        repository().failing.add(JobAction.VerifyBackup.class);
        Operation failed = finish(accepted(postAs("operate", "/backups/verifications", "")));

        assertThat(failed.state()).isEqualTo(OperationState.FAILED);
        assertThat(events("BACKUP_VERIF.*")).containsExactly("BACKUP_VERIFIED", "BACKUP_VERIFICATION_FAILED");
        backupStatus()
                .andExpect(
                        jsonPath("$.problems[0]").value("The last verification failed. File base/1/1259 is damaged."));
    }

    @Test
    void takesListsAndDeletesSnapshot() throws Exception {
        startWithBackups(BACKUPS);
        repository().add(BackupType.FULL, Optional.empty());
        String snapshot = "/api/v1/snapshots/" + db + "/before-upgrade";

        finish(accepted(takeSnapshot("before-upgrade")));

        read("/api/v1/snapshots?cluster=" + db)
                .andExpect(jsonPath("$.items.length()").value(1))
                .andExpect(jsonPath("$.items[0].label").value("B2"))
                .andExpect(jsonPath("$.items[0].type").value("FULL"));
        takeSnapshot("before-upgrade").andExpect(jsonPath("$.code").value("snapshot-exists"));
        takeSnapshot("Not A Label").andExpect(jsonPath("$.errors[0].field").value("name"));
        mvc.perform(withScope("operate", delete(snapshot))).andExpect(status().isForbidden());

        Operation deletion = finish(accepted(mvc.perform(withScope("admin", delete(snapshot)))));

        assertThat(deletion.state()).isEqualTo(OperationState.SUCCEEDED);
        read("/api/v1/snapshots?cluster=" + db).andExpect(jsonPath("$.items").isEmpty());
        mvc.perform(withScope("admin", delete(snapshot)))
                .andExpect(jsonPath("$.code").value("snapshot-not-found"));
    }

    @Test
    void replaysSnapshotRequestAfterTheSnapshotExists() throws Exception {
        startWithBackups(BACKUPS);
        MockHttpServletRequestBuilder request = withBody(
                        "{\"cluster\": \"%s\", \"name\": \"one\"}".formatted(db),
                        withScope("operate", post("/api/v1/snapshots")))
                .header("Idempotency-Key", "snapshot-" + db);
        OperationId id = finish(accepted(mvc.perform(request))).id();

        assertThat(accepted(mvc.perform(request))).isEqualTo(id);
    }

    @Test
    void unmountedRepositoryIsUnavailableEvenIfStandbysAreNew() throws Exception {
        startWithBackups(BACKUPS);
        repository().add(BackupType.FULL, Optional.of("kept"));
        backupStatus();
        FakeBackupAgent.of(agent("b")).archive = Optional.empty();
        FakeBackupAgent.of(agent("c")).archive = Optional.empty();
        repository().isUnmounted = true;

        for (ResultActions response : List.of(
                read("/api/v1/snapshots?cluster=" + db),
                mvc.perform(withScope("admin", delete("/api/v1/snapshots/" + db + "/kept"))),
                deleteBackup("admin", "B1"),
                postAs("operate", "/backups/verifications", ""))) {
            response.andExpect(jsonPath("$.code").value("repository-unavailable"));
        }
        backupStatus().andExpect(jsonPath("$.problems", hasItem(containsString("is now empty"))));
    }

    @Test
    void newLocationGetsFirstBackupAtOnceAndDoesNotInheritFailure() throws Exception {
        startWithBackups(BACKUPS);
        repository().failing.add(JobAction.TakeBackup.class);
        OperationId failed = accepted(postAs("operate", "/backups", ""));
        fastForwardUntil(() -> operation(failed).state().isFinal());
        repository().failing.clear();

        BackupSettings moved = HoldfastJson.jsonMapper()
                .readValue("{\"repository\": {\"directory\": \"/new\"}}", BackupSettings.class);
        CLUSTERS.declareBackups(db, Optional.of(moved), PostgresClusterSpec.Bootstrap.INITDB);

        backupStatus().andExpect(jsonPath("$.problems", not(hasItem(containsString("The last backup failed")))));
        reconcileBackupsUntil(() -> !repository().backups.isEmpty());
    }
}
