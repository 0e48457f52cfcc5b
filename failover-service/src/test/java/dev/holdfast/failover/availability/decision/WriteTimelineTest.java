package dev.holdfast.failover.availability.decision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.availability.Incident;
import dev.holdfast.model.availability.Rollup;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.postgres.Lsn;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteTimelineTest {

    private static final Instant START = Instant.parse("2026-03-01T12:00:50Z");

    private final WriteTimeline timeline = new WriteTimeline(new ClusterId("db"));

    /** Adds a sample every 250 ms, from {@code from} to {@code to} inclusive. */
    private void sample(long from, long to, Function<Instant, Writability> state) {
        for (long millis = from; millis <= to; millis += 250) {
            timeline.add(START.plusMillis(millis), state.apply(START.plusMillis(millis)));
        }
    }

    private static Writability up(Instant at) {
        return Writability.writable(at, Optional.empty());
    }

    private static Writability down(Instant at) {
        return Writability.unwritable(at, "It crashed.");
    }

    private static Writability downSince(Instant at, long lastWal) {
        return down(at).with(new Writability.Past(Optional.of(START.plusMillis(lastWal)), Optional.empty()));
    }

    private static Writability upAfterQuorumLoss(Instant at, long from, long until) {
        return up(at).with(new Writability.Past(
                Optional.empty(),
                Optional.of(new Writability.Period(START.plusMillis(from), START.plusMillis(until)))));
    }

    private static long sum(ClusterTimeline.Changes changes, ToLongFunction<Rollup> field) {
        return changes.measurements().stream().mapToLong(field).sum();
    }

    @Test
    void datesAnOutageFromWhenThePrimaryFellSilent() {
        sample(0, 9000, WriteTimelineTest::up);
        sample(9250, 10_750, Writability::unknown);
        sample(11_000, 12_000, WriteTimelineTest::down);
        sample(12_250, 13_000, WriteTimelineTest::up);

        ClusterTimeline.Changes changes = timeline.drain();

        assertThat(changes.incidents()).singleElement().satisfies(incident -> {
            assertThat(incident.id()).isEqualTo("db-20260301-120059");
            assertThat(incident.ongoing()).isFalse();
            assertThat(incident.duration()).hasMillis(3000);
            assertThat(incident.uncertainty()).hasMillis(2000);
        });
        assertThat(changes.measurements()).as("one for each minute").hasSize(2);
        assertThat(sum(changes, Rollup::bad)).isEqualTo(3000);
        assertThat(sum(changes, Rollup::good)).isEqualTo(10_000);
    }

    @Test
    void countsNoTimeWithoutEvidence() {
        sample(0, 1000, WriteTimelineTest::up);
        sample(1250, 4750, Writability::unknown);
        sample(5000, 6000, WriteTimelineTest::up);
        sample(60_000, 61_000, WriteTimelineTest::up);

        ClusterTimeline.Changes changes = timeline.drain();

        assertThat(changes.incidents()).isEmpty();
        assertThat(sum(changes, Rollup::good)).isEqualTo(3000);
        assertThat(sum(changes, Rollup::observedMillis)).isEqualTo(3000);
    }

    @Test
    void datesAnOutageFromWhenTheStandbysStoppedConfirming() {
        sample(0, 750, WriteTimelineTest::up);
        sample(1000, 4000, at -> Writability.writable(at, Optional.of(new Lsn(7))));
        sample(4250, 5000, WriteTimelineTest::down);

        assertThat(timeline.drain().incidents().getFirst().startedAt()).isEqualTo(START.plusMillis(1125));
    }

    @Test
    void doesNotJoinOutagesAcrossALongGap() {
        sample(0, 1000, WriteTimelineTest::down);
        sample(3_600_000, 3_601_000, WriteTimelineTest::down);

        assertThat(timeline.drain().incidents())
                .extracting(Incident::duration)
                .containsExactly(Duration.ofSeconds(1), Duration.ofSeconds(1));
    }

    @Test
    void continuesTheIncidentOfAnEarlierOwner() {
        Incident stored = Incident.start(timeline.cluster(), START.minusSeconds(9), Duration.ZERO, "Earlier.");
        sample(0, 1000, WriteTimelineTest::down);
        timeline.resume(stored);
        sample(1250, 1250, WriteTimelineTest::up);

        assertThat(timeline.drain().incidents()).singleElement().satisfies(incident -> {
            assertThat(incident.id()).isEqualTo(stored.id());
            assertThat(incident.duration()).hasMillis(10_125);
        });
    }

    @Test
    void endsAnIncidentWhoseEndNobodySawWithThatUncertainty() {
        sample(0, 1000, WriteTimelineTest::up);
        timeline.resume(Incident.start(timeline.cluster(), START.minusSeconds(10), Duration.ZERO, "Earlier."));

        assertThat(timeline.drain().incidents()).singleElement().satisfies(incident -> {
            assertThat(incident.ongoing()).isFalse();
            assertThat(incident.duration()).hasSeconds(5);
            assertThat(incident.uncertainty()).hasSeconds(5);
        });
    }

    @Test
    void reportsStandbysThatStopConfirmingOnlyBriefly() {
        sample(0, 750, WriteTimelineTest::up);
        sample(1000, 3250, at -> Writability.writable(at, Optional.of(new Lsn(7))));
        sample(3500, 4000, WriteTimelineTest::up);

        assertThat(timeline.drain().incidents())
                .extracting(Incident::duration)
                .containsExactly(Duration.ofMillis(2250));
    }

    /** The outage is first observed at 10 s, and ends at 11.125 s. */
    @ParameterizedTest
    @CsvSource({
        "5000,    0,       6125", // Clients wrote until the outage.
        "5000,    5500,    5625", // Stored time is not counted again.
        "-30000,  0,       1125" // The cluster was idle.
    })
    void datesAnOutageThatBeganBeforeATakeoverFromTheLastWal(long replicatedAt, long observedUntil, long expected) {
        sample(10_000, 11_000, at -> downSince(at, replicatedAt));
        sample(11_250, 12_000, WriteTimelineTest::up);

        timeline.begin(Optional.of(START.plusMillis(observedUntil)));

        ClusterTimeline.Changes changes = timeline.drain();
        assertThat(changes.incidents()).extracting(Incident::duration).containsExactly(Duration.ofMillis(expected));
        assertThat(sum(changes, Rollup::bad)).isEqualTo(expected);
        assertThat(changes.measurements()).extracting(Rollup::start).isSorted();
    }

    @Test
    void datesAnOutageThatBeganWhileNothingWasSampledFromTheLastWal() {
        sample(0, 1000, WriteTimelineTest::up);
        sample(30_000, 31_000, at -> downSince(at, 20_000));

        ClusterTimeline.Changes changes = timeline.drain();
        assertThat(changes.incidents()).extracting(Incident::startedAt).containsExactly(START.plusSeconds(20));
        assertThat(sum(changes, Rollup::bad)).isEqualTo(11_000);
        assertThat(sum(changes, Rollup::good)).isEqualTo(1000);
    }

    @Test
    void doesNotCountHibernationAsPartOfAnOutage() {
        sample(0, 1000, WriteTimelineTest::up);
        timeline.suspend();
        sample(30_000, 31_000, at -> downSince(at, 2000));

        assertThat(sum(timeline.drain(), Rollup::bad)).isEqualTo(1000);
    }

    @ParameterizedTest
    @CsvSource({"0, 6000", "4000, 4000", "9000, 0"})
    void addsAnOutageThatOnlyThePrimarySawUnlessItIsStored(long observedUntil, long expected) {
        sample(10_000, 12_000, at -> upAfterQuorumLoss(at, 2000, 8000));

        timeline.begin(Optional.of(START.plusMillis(observedUntil)));

        ClusterTimeline.Changes changes = timeline.drain();
        assertThat(changes.incidents())
                .hasSize(expected > 0 ? 1 : 0)
                .allMatch(incident -> !incident.ongoing() && incident.duration().toMillis() == expected);
        assertThat(sum(changes, Rollup::bad)).isEqualTo(expected);
        assertThat(sum(changes, Rollup::good)).isEqualTo(2000);
    }

    @Test
    void addsAnOutageThatOnlyThePrimarySawToAnEmptyHistory() {
        sample(10_000, 12_000, at -> upAfterQuorumLoss(at, 2000, 8000));

        timeline.begin(Optional.empty());

        assertThat(timeline.drain().incidents()).extracting(Incident::duration).containsExactly(Duration.ofSeconds(6));
    }

    @Test
    void datesStalledStorageFromItsLastWrite() {
        sample(0, 2000, WriteTimelineTest::up);
        sample(2250, 12_750, Writability::unknown);
        sample(
                13_000,
                14_000,
                at -> down(at).with(new Writability.Past(
                        Optional.empty(), Optional.of(new Writability.Period(START.plusSeconds(1), at)))));

        ClusterTimeline.Changes changes = timeline.drain();
        assertThat(changes.incidents()).singleElement().satisfies(incident -> {
            assertThat(incident.duration()).hasSeconds(13);
            assertThat(incident.cause()).isEqualTo("It crashed.");
        });
        assertThat(sum(changes, Rollup::bad)).isEqualTo(12_000);
    }
}
