package dev.holdfast.region.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.platform.store.IdempotencyRecord;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import dev.holdfast.region.SettableClock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class RetentionJobTest {

    private final SettableClock clock = new SettableClock();

    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(clock);

    private final RetentionSettings settings = bind(Map.of());

    @Test
    void bindsDocumentedDefaultsAndOverrides() {
        assertThat(settings)
                .isEqualTo(new RetentionSettings(
                        Duration.ofHours(1),
                        Duration.ofDays(30),
                        Duration.ofDays(7),
                        Duration.ofHours(24),
                        Duration.ofDays(90)));
        assertThat(bind(Map.of(
                        "holdfast.region.retention.interval", "2h",
                        "holdfast.region.retention.journal", "1d",
                        "holdfast.region.retention.observations", "2d",
                        "holdfast.region.retention.idempotency-keys", "3h",
                        "holdfast.region.retention.operations", "4d")))
                .isEqualTo(new RetentionSettings(
                        Duration.ofHours(2),
                        Duration.ofDays(1),
                        Duration.ofDays(2),
                        Duration.ofHours(3),
                        Duration.ofDays(4)));
    }

    @Test
    void rejectsTooShortPeriods() {
        assertThatThrownBy(() -> bind(Map.of("holdfast.region.retention.journal", "0s")))
                .hasRootCauseInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> bind(Map.of("holdfast.region.retention.interval", "1s")))
                .hasRootCauseInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void prunesOnOneReplicaPerInterval() {
        recordEvent();
        store.change(change -> {
            change.putIdempotencyRecord(new IdempotencyRecord("region-service", "k", "d", 200, "{}", "", change.now()));
            return true;
        });
        clock.advance(Duration.ofDays(31));
        recordEvent();
        RetentionJob first = new RetentionJob(store, store, settings, "first");
        RetentionJob second = new RetentionJob(store, store, settings, "second");
        first.run();
        assertThat(eventCount()).isEqualTo(1);
        assertThat(store.<Optional<IdempotencyRecord>>read(view -> view.idempotencyRecord("region-service", "k")))
                .isEmpty();
        clock.advance(Duration.ofMinutes(50));
        assertThat(store.acquire(RetentionJob.LEASE, "second", Duration.ofHours(1)))
                .isEmpty();
        clock.advance(Duration.ofMinutes(5));
        second.run();
        assertThat(store.acquire(RetentionJob.LEASE, "first", Duration.ofHours(1)))
                .isEmpty();
    }

    @Test
    void skipsRunWhileStoreIsUnavailable() {
        store.startOutage();
        new RetentionJob(store, store, settings, "first").run();
        store.endOutage();
        assertThat(store.acquire(RetentionJob.LEASE, "second", Duration.ofMinutes(1)))
                .isPresent();
    }

    private void recordEvent() {
        store.change(change -> change.record(JournalEntry.of(EventType.REGION_DECLARED, "test", "happened")));
    }

    private int eventCount() {
        return store.read(view -> view.journal(JournalFilter.ALL, Optional.empty(), 10))
                .size();
    }

    private static RetentionSettings bind(Map<String, String> properties) {
        return new Binder(new MapConfigurationPropertySource(properties))
                .bindOrCreate("holdfast.region.retention", RetentionSettings.class);
    }
}
