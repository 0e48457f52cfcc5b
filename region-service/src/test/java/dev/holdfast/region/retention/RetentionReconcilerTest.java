package dev.holdfast.region.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.IdempotencyRecord;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import dev.holdfast.region.SettableClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class RetentionReconcilerTest {

    private final SettableClock clock = new SettableClock();

    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(clock);

    private final RetentionSettings settings = bind(Map.of());

    @Test
    void bindsDocumentedDefaultsAndOverrides() {
        assertThat(settings)
                .isEqualTo(new RetentionSettings(
                        Duration.ofHours(1), Duration.ofDays(30), Duration.ofHours(24), Duration.ofDays(90)));
        assertThat(bind(Map.of(
                        "holdfast.region.retention.interval", "2h",
                        "holdfast.region.retention.journal", "1d",
                        "holdfast.region.retention.idempotency-keys", "3h",
                        "holdfast.region.retention.operations", "4d")))
                .isEqualTo(new RetentionSettings(
                        Duration.ofHours(2), Duration.ofDays(1), Duration.ofHours(3), Duration.ofDays(4)));
    }

    @Test
    void rejectsTooShortPeriods() {
        assertThatThrownBy(() -> bind(Map.of("holdfast.region.retention.journal", "0s")))
                .hasRootCauseInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> bind(Map.of("holdfast.region.retention.interval", "1s")))
                .hasRootCauseInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void prunesOnOneReplicaAfterInitialDelay() {
        recordEvent();
        store.change(change -> {
            change.putIdempotencyRecord(new IdempotencyRecord("region-service", "k", "d", 200, "{}", "", change.now()));
            return true;
        });
        clock.advance(Duration.ofDays(31));
        recordEvent();
        Controller<String> first = newController("first");
        Controller<String> second = newController("second");

        first.runOnce();
        second.runOnce();
        second.runOnce();
        assertThat(eventCount()).isEqualTo(2);
        first.runOnce();
        assertThat(eventCount()).isEqualTo(1);
        assertThat(store.<Optional<IdempotencyRecord>>read(view -> view.idempotencyRecord("region-service", "k")))
                .isEmpty();
    }

    @Test
    void skipsRunWhileStoreIsUnavailable() {
        store.startOutage();
        newController("first").runOnce();
        store.endOutage();
        assertThat(store.acquire("retention", "second", Duration.ofMinutes(1))).isPresent();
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

    private Controller<String> newController(String holder) {
        return new ReconcilerRuntime(store, store, holder, () -> 0, new SimpleMeterRegistry())
                .newController(new RetentionReconciler(store, settings));
    }
}
