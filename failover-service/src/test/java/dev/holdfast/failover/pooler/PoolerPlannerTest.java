package dev.holdfast.failover.pooler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.StoredFormat;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.PrimaryState;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PoolerPlannerTest {

    private static final NodeId PRIMARY = new NodeId("a");
    private static final PrimaryRecord STEADY = PrimaryRecord.initial(PRIMARY, 1, SyncQuorum.NONE, Instant.EPOCH);

    private static PrimaryRecord record(long epoch, FailoverPhase phase) {
        return STEADY.withFencingToken(new FencingToken(epoch, epoch)).withPhase(phase);
    }

    @ParameterizedTest
    @CsvSource({
        "4, STEADY, true",
        "5, FENCING, true",
        "5, PROMOTING, true",
        "5, REPOINTING, false",
        "5, STEADY, false",
        "6, REPOINTING, true",
        "6, VERIFYING, false",
        "6, FENCING, false",
        "6, SUSPECTED, false",
        "7, REPOINTING, false"
    })
    void pauseEndsWithItsSwitchover(long epoch, FailoverPhase phase, boolean needed) {
        assertThat(PoolerPlanner.needsPause(5, record(epoch, phase))).isEqualTo(needed);
    }

    @ParameterizedTest
    @CsvSource({"false, 0, 2500", "false, 6, 1000", "false, 11, 0", "true, 1, 1000"})
    void leavesTimeToStopThePrimary(boolean async, int elapsedSeconds, long timeoutMillis) {
        PrimaryRecord record = record(2, FailoverPhase.FENCING)
                .with(STEADY.primaryState()
                        .withLease(Optional.of(new PrimaryState.Lease(Duration.ofSeconds(10), true, Optional.empty()))
                                .filter(_ -> async)));

        assertThat(PoolerPlanner.stepTimeout(
                        record, FailoverPolicy.Timing.DEFAULT, Instant.ofEpochSecond(elapsedSeconds)))
                .hasMillis(timeoutMillis);
    }

    @Test
    void storedFormatIsUnchanged() throws Exception {
        StoredFormat.verify(PoolerPause.TYPE.kind(), PoolerPause.class);
    }
}
