package dev.holdfast.failover.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.startsWith;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import dev.holdfast.api.backup.JobAction;
import dev.holdfast.api.backup.RepositoryListing;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.backup.BackupRepository;
import dev.holdfast.model.backup.BackupSchedule;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.backup.RepositoryName;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.test.web.servlet.ResultActions;

/** Tests a second repository, and repositories whose listing is slow. */
class RepositoriesApiTest extends RecoveryApiTestBase {

    private static final BackupSettings TWO = BACKUPS.withSecondRepository(
            Optional.of(HoldfastJson.jsonMapper().readValue("{\"directory\": \"/off-site\"}", BackupRepository.class)));

    private FakeBackupAgent.Repository second() {
        return repository().second();
    }

    private void startWithBackupInEach(BackupSettings settings) {
        startWithBackups(settings);
        repository().add(BackupType.FULL, Optional.empty());
        second().add(BackupType.FULL, Optional.empty());
    }

    private ResultActions restore(String query, String target) throws Exception {
        return mvc.perform(withBody(
                "{\"cluster\": \"%s\", \"confirm\": \"%s\", \"target\": %s}".formatted(db, db, target),
                withScope("admin", post("/api/v1/restores" + query))));
    }

    @Test
    void takesFirstBackupAndAppliesRetentionInEachRepository() throws Exception {
        startWithBackups(TWO);

        runUntil(() -> {
            skipTime(Duration.ofSeconds(4));
            backupReconciler().wake(db);
            backupReconciler().runOnce();
            return FakeBackupAgent.of(agent("a"))
                            .jobs(JobAction.ApplyRetention.class)
                            .size()
                    == 2;
        });

        assertThat(FakeBackupAgent.of(agent("a")).jobs(JobAction.ApplyRetention.class))
                .extracting(job -> job.location().name())
                .containsExactly(RepositoryName.FIRST, RepositoryName.SECOND);
        read(path("/backups"))
                .andExpect(jsonPath("$.backups.length()").value(1))
                .andExpect(jsonPath("$.secondRepository.repository").value("/off-site"))
                .andExpect(jsonPath("$.secondRepository.backups.length()").value(1))
                .andExpect(jsonPath("$.problems").isEmpty());
    }

    @Test
    void failingRepositoryIsProblemAndDoesNotStopScheduledBackupsInOther() throws Exception {
        startWithBackupInEach(TWO.withSchedule(new BackupSchedule(
                Optional.of("0 * * * *"), Optional.empty(), Optional.empty(), Optional.empty(), "UTC")));
        second().failing.add(JobAction.TakeBackup.class);
        runUntil(() -> {
            scheduler().runOnce();
            return CLUSTERS.store
                    .read(view -> view.scheduledUntil("backups/" + db + "/second/full"))
                    .isPresent();
        });
        skipTime(Duration.ofHours(1));

        fastForwardUntil(() -> {
            scheduler().runOnce();
            // Shortly before a full hour, the schedules start a second round.
            List<Operation> backups = operationsOfType(BackupOperations.BACKUP);
            return backups.size() >= 2
                    && backups.stream().allMatch(operation -> operation.state().isFinal());
        });
        finish(accepted(postAs("operate", "/backups", "")));
        second().error = Optional.of("Connection refused");

        assertThat(repository().backups).hasSizeGreaterThanOrEqualTo(3);
        read(path("/backups"))
                .andExpect(jsonPath("$.archiving").value(true))
                .andExpect(jsonPath("$.listedAt").exists())
                .andExpect(jsonPath("$.secondRepository.archiving").value(false))
                .andExpect(jsonPath("$.secondRepository.listedAt").doesNotExist())
                .andExpect(jsonPath("$.problems", everyItem(startsWith("Second repository: "))))
                .andExpect(jsonPath("$.problems[-1]", containsString("The last backup failed")));
    }

    @Test
    void keepsFailedVerificationOfOneRepositoryAfterOtherPasses() throws Exception {
        startWithBackupInEach(TWO);
        second().failing.add(JobAction.VerifyBackup.class);

        finish(accepted(postAs("operate", "/backups/verifications", "{\"target\": {\"repository\": \"SECOND\"}}")));
        finish(accepted(postAs("operate", "/backups/verifications", "")));

        read(path("/backups"))
                .andExpect(jsonPath("$.lastVerification.problems").isEmpty())
                .andExpect(jsonPath("$.problems", contains(startsWith("Second repository: The last verification"))));
    }

    @Test
    void plansRestoreFromSecondRepositoryOnRequestOrIfFirstIsLost() throws Exception {
        startWithBackupInEach(TWO);
        restore("?dryRun=true", "{}").andExpect(jsonPath("$.plan.repository").value("/backups"));
        restore("?dryRun=true", "{\"repository\": \"SECOND\"}")
                .andExpect(jsonPath("$.plan.repository").value("/off-site"));

        repository().error = Optional.of("Connection refused");

        restore("?dryRun=true", "{}").andExpect(jsonPath("$.plan.repository").value("/off-site"));
        restore("?dryRun=true", "{\"repository\": \"FIRST\"}")
                .andExpect(jsonPath("$.code").value("repository-unavailable"));
    }

    @Test
    void rejectsSecondRepositoryThatIsNotDeclared() throws Exception {
        startWithBackups(BACKUPS);

        postAs("operate", "/backups", "{\"repository\": \"SECOND\"}")
                .andExpect(jsonPath("$.code").value("backups-not-configured"));
        restore("", "{\"repository\": \"SECOND\"}").andExpect(jsonPath("$.code").value("backups-not-configured"));
    }

    @Test
    void reportsUnfinishedListingAsUnknownAndStillRestores() throws Exception {
        startWithBackupInEach(BACKUPS);
        repository().listing = RepositoryListing.State.IN_PROGRESS;

        read(path("/backups"))
                .andExpect(jsonPath("$.archiving").value(true))
                .andExpect(jsonPath("$.listedAt").doesNotExist())
                .andExpect(jsonPath("$.problems", contains(containsString("recovery windows are unknown"))));
        read("/api/v1/snapshots?cluster=" + db).andExpect(jsonPath("$.code").value("listing-in-progress"));
        restore("?dryRun=true", "{}").andExpect(jsonPath("$.code").value("listing-in-progress"));

        ResultActions started = restore("", "{}").andExpect(jsonPath("$.plan").doesNotExist());

        assertThat(finish(accepted(started)).state()).isEqualTo(OperationState.SUCCEEDED);
    }

    @Test
    void earlierListingPlansRestoreButRulesOutNoTarget() throws Exception {
        startWithBackupInEach(BACKUPS);
        String newer = "{\"snapshot\": \"newer\"}";
        restore("", newer).andExpect(jsonPath("$.code").value("target-not-recoverable"));

        repository().listing = RepositoryListing.State.EARLIER;

        restore("?dryRun=true", "{}").andExpect(jsonPath("$.plan.backup.label").value("B1"));
        restore("?dryRun=true", newer).andExpect(jsonPath("$.code").value("listing-in-progress"));
        finish(accepted(restore("", newer).andExpect(status().isAccepted())));
    }
}
