package dev.holdfast.agent.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agent.backup.storage.Repository;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.api.backup.RepositoryListing;
import dev.holdfast.api.backup.RepositoryListing.State;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.model.recovery.BackupCatalog;
import dev.holdfast.model.recovery.BackupIntegrity;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Each listing blocks until the test supplies its result. */
class SharedListingsTest {

    private static final BackupLocation LOCATION = new BackupLocation(
            new ClusterId("db"),
            HoldfastJson.jsonMapper().readValue("{\"repository\": {\"directory\": \"/b\"}}", BackupSettings.class));

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
    private final BlockingQueue<Callable<BackupCatalog>> results = new LinkedBlockingQueue<>();
    private final AtomicReference<Set<String>> labels = new AtomicReference<>(Set.of());
    private final AtomicInteger started = new AtomicInteger();
    private final Repository repository = (Repository) Proxy.newProxyInstance(
            Repository.class.getClassLoader(), new Class<?>[] {Repository.class}, (_, method, _) -> {
                if (method.getName().equals("summarize")) {
                    return new Repository.Summary(Optional.of("1"), labels.get());
                }
                started.incrementAndGet();
                return results.take().call();
            });
    private final SharedListings listings = new SharedListings(
            _ -> repository, (_, _, catalog) -> catalog, now::get, System::nanoTime, Duration.ofMillis(50));

    @AfterEach
    void close() {
        listings.close();
    }

    private void finishAfterTenMinutes(Callable<BackupCatalog> result) throws Exception {
        assertThat(listings.list(LOCATION).state()).isEqualTo(State.IN_PROGRESS);
        now.updateAndGet(time -> time.plusSeconds(600));
        results.add(result);
    }

    private void awaitEarlier() {
        RepositoryListing expected =
                new RepositoryListing(State.EARLIER, Instant.EPOCH, Optional.of(BackupCatalog.EMPTY));
        await().until(() -> listings.list(LOCATION), expected::equals);
    }

    @Test
    void callersShareSlowListing() throws Exception {
        for (int caller = 0; caller < 3; caller++) {
            assertThat(listings.list(LOCATION))
                    .isEqualTo(new RepositoryListing(State.IN_PROGRESS, Instant.EPOCH, Optional.empty()));
        }

        await().until(() -> started.get() == 1);
    }

    @Test
    void servesSlowListingUntilItExpires() throws Exception {
        finishAfterTenMinutes(() -> BackupCatalog.EMPTY);
        awaitEarlier();

        now.updateAndGet(time -> time.plusSeconds(3600));

        assertThat(listings.list(LOCATION).state()).isEqualTo(State.IN_PROGRESS);
    }

    @Test
    void doesNotReportRepositoryAsEmptyAfterFirstBackup() throws Exception {
        finishAfterTenMinutes(() -> BackupCatalog.EMPTY);
        awaitEarlier();

        labels.set(Set.of("B1"));

        assertThat(listings.list(LOCATION).state()).isEqualTo(State.IN_PROGRESS);
    }

    @Test
    void dropsListingOfWhichBackupWasDeleted() throws Exception {
        Backup backup = new Backup(
                "B1",
                BackupType.FULL,
                Instant.EPOCH,
                Instant.EPOCH,
                1,
                Lsn.ZERO,
                Lsn.ZERO,
                0,
                0,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                BackupIntegrity.CLEAN,
                Optional.empty());
        labels.set(Set.of("B1", "B2"));
        finishAfterTenMinutes(() -> new BackupCatalog(
                Optional.of("1"), BackupCatalog.DEFAULT_SEGMENT_SIZE, List.of(backup), List.of(), List.of()));
        await().until(() -> listings.list(LOCATION).state() == State.EARLIER);

        labels.set(Set.of("B2"));

        assertThat(listings.list(LOCATION).state()).isEqualTo(State.IN_PROGRESS);
    }

    @Test
    void reportsFailureThatOutlastedItsCaller() throws Exception {
        finishAfterTenMinutes(() -> {
            throw new PostgresException("Access denied");
        });

        await().untilAsserted(
                        () -> assertThatThrownBy(() -> listings.list(LOCATION)).hasMessage("Access denied"));
    }
}
