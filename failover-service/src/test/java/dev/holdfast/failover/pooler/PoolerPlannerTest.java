package dev.holdfast.failover.pooler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.StoredFormat;
import dev.holdfast.failover.promotion.FailoverDecision;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.policy.Pooler;
import dev.holdfast.model.replication.ActiveFailover;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.PrimaryState;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PoolerPlannerTest {

    private static final NodeId PRIMARY = new NodeId("a");
    private static final PrimaryRecord STEADY = PrimaryRecord.initial(PRIMARY, 1, SyncQuorum.NONE, Instant.EPOCH);
    private static final Pooler POOLER =
            new Pooler(new Endpoint("pooler", 6432), "admin", Optional.of("SECRET"), List.of("app"), Optional.empty());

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
    @CsvSource({
        "SWITCHOVER, 1, true",
        "SWITCHOVER, 0, false",
        "MANUAL_FAILOVER, 1, false",
        "AUTOMATIC_FAILOVER, 1, false"
    })
    void onlyASwitchoverAwaitsPoolers(ActiveFailover.Kind kind, int poolers, boolean awaits) {
        PrimaryRecord started = record(2, FailoverPhase.FENCING)
                .with(Optional.of(new ActiveFailover(
                        kind, PRIMARY, Instant.EPOCH, "test", Optional.empty(), Optional.empty(), Optional.empty())));
        FailoverDecision decision = new FailoverDecision(
                STEADY, started, List.of(), List.of(), List.of(), Optional.empty(), Optional.empty());

        assertThat(PoolerPlanner.recordAfter(decision, Collections.nCopies(poolers, POOLER))
                        .awaitsPoolers())
                .isEqualTo(awaits);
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
