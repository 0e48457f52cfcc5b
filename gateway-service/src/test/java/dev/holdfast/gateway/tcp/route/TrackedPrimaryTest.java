package dev.holdfast.gateway.tcp.route;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.feed.PostgresPrimary;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.testing.Generator;
import dev.holdfast.testing.SeededTest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TrackedPrimaryTest {

    private static PostgresPrimary record(long epoch, long step, String primary) {
        return new PostgresPrimary(
                new FencingToken(epoch, step),
                new NodeId(primary),
                PostgresPrimary.PrimaryAvailability.CONFIRMED,
                Set.of());
    }

    private static TrackedPrimary tracking(PostgresPrimary record) {
        return TrackedPrimary.NONE.advanceTo(Optional.of(record));
    }

    @Test
    void acceptsNewerEpochOrStep() {
        TrackedPrimary first = tracking(record(3, 30, "n1"));
        assertThat(first.advanceTo(Optional.of(record(4, 31, "n2"))).record()).contains(record(4, 31, "n2"));
        assertThat(first.advanceTo(Optional.of(record(3, 31, "n1"))).record()).contains(record(3, 31, "n1"));
    }

    @Test
    void ignoresOlderRecordAfterStoreRollback() {
        TrackedPrimary tracked = tracking(record(3, 30, "n1"));
        assertThat(tracked.advanceTo(Optional.of(record(2, 29, "n2")))).isEqualTo(tracked);
        assertThat(tracked.advanceTo(Optional.of(record(3, 29, "n2")))).isEqualTo(tracked);
        assertThat(tracked.isAheadOf(Optional.of(record(2, 29, "n2")))).isTrue();
        assertThat(tracked.isAheadOf(Optional.of(record(3, 30, "n1")))).isFalse();
    }

    @Test
    void resetsWhenClusterIsDeclaredAgain() {
        TrackedPrimary tracked = tracking(record(9, 90, "n1"));
        assertThat(tracked.advanceTo(Optional.empty())
                        .advanceTo(Optional.of(record(1, 1, "n2")))
                        .record())
                .contains(record(1, 1, "n2"));
    }

    @SeededTest(seeds = 300)
    void epochNeverDecreasesWhilePrimaryExists(Generator random) {
        List<Integer> epochs = random.listOf(1, 20, () -> random.between(1, 6));
        int steps = random.between(0, 3);
        TrackedPrimary tracked = TrackedPrimary.NONE;
        long highest = 0;
        for (int epoch : epochs) {
            tracked = tracked.advanceTo(Optional.of(record(epoch, epoch + steps, "n" + epoch)));
            highest = Math.max(highest, epoch);
            assertThat(tracked.record().orElseThrow().fencingToken().epoch()).isEqualTo(highest);
        }
    }
}
