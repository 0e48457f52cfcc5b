package dev.holdfast.model.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.WalPosition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PrimaryStateTest {

    /** The oracle keeps the WAL of each timeline, in which every byte is the ID of the timeline that wrote it. */
    @Test
    void agreesWithTheContentOfWalAfterPromotionsAtAnyPosition() {
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            PrimaryState state = onTimeline(1);
            List<List<Integer>> wal = new ArrayList<>(List.of(Collections.nCopies(10, 1)));
            List<Integer> starts = new ArrayList<>(List.of(0));
            for (int timeline = 2; timeline <= 6; timeline++) {
                int fork = random.nextInt(wal.getLast().size() + 1);
                List<Integer> next = new ArrayList<>(wal.getLast().subList(0, fork));
                next.addAll(Collections.nCopies(10, timeline));
                wal.add(next);
                starts.add(fork);
                state = state.withConfirmed(false).confirmed(new WalPosition(timeline, new Lsn(fork)), new Lsn(fork));
            }

            for (int timeline = 1; timeline <= wal.size(); timeline++) {
                List<Integer> own = wal.get(timeline - 1);
                for (int end = starts.get(timeline - 1); end <= own.size(); end++) {
                    int common = commonLength(own.subList(0, end), wal.getLast());
                    WalPosition position = new WalPosition(timeline, new Lsn(end));
                    assertThat(state.lastCommonLsn(position))
                            .as("%s in %s", position, state.history())
                            .isEqualTo(new Lsn(common));
                    assertThat(state.isOnHistory(position))
                            .as("%s in %s", position, state.history())
                            .isEqualTo(common == end);
                }
            }
        }
    }

    /** A standby skips the ID of a timeline whose history file it has. */
    @Test
    void recordsATimelineIdThatIsHigherThanExpected() {
        PrimaryState state = designate(onTimeline(2), "b", 1).confirmed(new WalPosition(3, new Lsn(60)), new Lsn(50));

        assertThat(state.highestTimeline()).isEqualTo(3);
    }

    @Test
    void assumesThatAnUnconfirmedPrimaryFromAnOlderTimelineSkippedAnId() {
        assertThat(designate(designate(onTimeline(2), "b", 1), "c", 2).previousHighestTimeline())
                .isEqualTo(3);
        assertThat(designate(designate(onTimeline(2), "b", 2), "c", 2).previousHighestTimeline())
                .isEqualTo(3);
        assertThat(designate(onTimeline(2), "c", 2).previousHighestTimeline()).isEqualTo(2);
    }

    /** Every promotion to a reserved ID clones the former primary. */
    @Test
    void reservesOneSkippedIdHoweverOftenAPromotionIsRetried() {
        PrimaryState state = onTimeline(1);
        for (int attempt = 0; attempt < 10; attempt++) {
            state = designate(state, "b", 1);
        }

        assertThat(state.highestTimeline()).isEqualTo(3);
    }

    private static PrimaryState onTimeline(int timeline) {
        return PrimaryRecord.initial(new NodeId("a"), timeline, SyncQuorum.NONE, Instant.EPOCH)
                .primaryState();
    }

    private static PrimaryState designate(PrimaryState state, String candidate, int fromTimeline) {
        return state.designatePrimary(
                new NodeId(candidate), new WalPosition(fromTimeline, new Lsn(50)), SyncQuorum.NONE, SyncQuorum.NONE, 2);
    }

    private static int commonLength(List<Integer> first, List<Integer> second) {
        int length = 0;
        while (length < Math.min(first.size(), second.size())
                && first.get(length).equals(second.get(length))) {
            length++;
        }
        return length;
    }
}
