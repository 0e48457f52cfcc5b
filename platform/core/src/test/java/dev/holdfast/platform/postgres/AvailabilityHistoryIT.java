package dev.holdfast.platform.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.availability.Incident;
import dev.holdfast.model.availability.Rollup;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.platform.store.AvailabilityHistory;
import dev.holdfast.platform.store.StateView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class AvailabilityHistoryIT {

    private static final ClusterId DB = new ClusterId("db");

    @AutoClose
    private final PostgresStoreFixture fixture = PostgresStoreFixture.open(PostgresForTests.freshDatabase());

    private final AvailabilityHistory history = fixture.history();

    @Test
    void addsEachMeasurementOnceWithoutARevisionAndPrunesOldOnes() {
        Revision declared = fixture.store().change(change -> {
            change.record(StoreFixtures.entry(EventType.CLUSTER_DECLARED));
            return change.put(StoreFixtures.cluster("db")).version();
        });
        Instant start = Rollup.Resolution.DAY.startOf(Instant.now()).minus(Duration.ofDays(1));
        List<Rollup> measurements = List.of(
                new Rollup(DB, start.plusSeconds(30), start.plusSeconds(60), 7, 1, 30_000),
                new Rollup(DB, start.plusSeconds(60), start.plusSeconds(70), 2, 0, 10_000),
                new Rollup(new ClusterId("deleted"), start, start.plusSeconds(1), 1, 0, 1000));
        Incident old = Incident.start(DB, start.minus(Duration.ofDays(500)), Duration.ZERO, "Old.")
                .endBy(start);
        Incident ongoing = Incident.start(DB, start, Duration.ofMillis(5), "Ongoing.");

        history.add(measurements, List.of(old, ongoing));
        history.add(measurements, List.of(ongoing));
        // A former owner writes late.
        history.add(
                List.of(new Rollup(DB, start.plusSeconds(65), start.plusSeconds(80), 5, 5, 15_000)),
                List.of(old.withOngoing(true).withUntil(old.startedAt())));

        assertThat(history.rollups(List.of(DB), Rollup.Resolution.DAY, start))
                .containsExactly(new Rollup(DB, start.plusSeconds(30), start.plusSeconds(70), 9, 1, 40_000));
        assertThat(history.rollups(List.of(DB), Rollup.Resolution.MINUTE, start))
                .hasSize(2);
        assertThat(history.ongoingIncidents()).containsExactly(ongoing);
        assertThat(history.incidents(List.of(DB), Optional.empty(), 1)).containsExactly(ongoing);
        assertThat(history.incidents(List.of(DB), Optional.of(ongoing), 5)).containsExactly(old);
        assertThat(fixture.store().<Revision>read(StateView::revision)).isEqualTo(declared);

        history.prune();

        assertThat(history.rollups(List.of(DB), Rollup.Resolution.MINUTE, start))
                .isEmpty();
        assertThat(history.rollups(List.of(DB), Rollup.Resolution.DAY, start)).hasSize(1);
        assertThat(history.incident(old.id())).isEmpty();
        assertThat(history.incident(ongoing.id())).contains(ongoing);
    }

    @Test
    void ignoresAFormerOwnersViewOfAnOutageThatIsAlreadyStored() {
        fixture.store().change(change -> {
            change.record(StoreFixtures.entry(EventType.CLUSTER_DECLARED));
            return change.put(StoreFixtures.cluster("db")).version();
        });
        Instant start = Instant.parse("2026-03-01T12:00:00Z");
        Incident stored = Incident.start(DB, start, Duration.ZERO, "Successor.").endBy(start.plusSeconds(20));
        Incident late = Incident.start(DB, start.minusSeconds(1), Duration.ZERO, "Former owner.")
                .withUntil(start.plusSeconds(2));

        history.add(List.of(), List.of(stored));
        history.add(List.of(), List.of(late));

        assertThat(history.incidents(List.of(DB), Optional.empty(), 5)).containsExactly(stored);
    }
}
