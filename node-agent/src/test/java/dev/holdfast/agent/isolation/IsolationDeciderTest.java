package dev.holdfast.agent.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agent.isolation.IsolationDecider.Step;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class IsolationDeciderTest {

    private static final Duration ISOLATION = Duration.ofSeconds(10);

    private static final Duration CONFIRMATION = Duration.ofSeconds(2);

    private static final Duration LONG = Duration.ofSeconds(10);

    private static final Duration SHORT = Duration.ofSeconds(1);

    @Test
    void fencesOnlyWhenControlPlaneAndQuorumAreBothUnreachable() {
        assertThat(decideWithoutPause(1, LONG, Optional.of(LONG))).isEqualTo(Step.FENCE);
        assertThat(decideWithoutPause(1, LONG, Optional.empty())).isEqualTo(Step.FENCE);
        assertThat(decideWithoutPause(1, SHORT, Optional.of(LONG))).isEqualTo(Step.CONTINUE);
        assertThat(decideWithoutPause(1, LONG, Optional.of(SHORT))).isEqualTo(Step.CONTINUE);
    }

    @Test
    void neverFencesPrimaryWithoutSynchronousStandbys() {
        assertThat(decideWithoutPause(0, LONG, Optional.empty())).isEqualTo(Step.CONTINUE);
    }

    @Test
    void doesNotFenceImmediatelyAfterPause() {
        Duration justNow = Duration.ofMillis(10);
        assertThat(decideAfterPause(justNow, LONG, Optional.empty(), false, false))
                .isEqualTo(Step.CONTINUE);
    }

    @Test
    void blocksClientsAndThenFencesIfUnconfirmedAfterPause() {
        assertThat(decideAfterPause(CONFIRMATION, LONG, Optional.empty(), false, false))
                .isEqualTo(Step.BLOCK_CLIENTS);
        assertThat(decideAfterPause(CONFIRMATION, LONG, Optional.empty(), false, true))
                .isEqualTo(Step.CONTINUE);
        assertThat(decideAfterPause(ISOLATION, LONG.plus(LONG), Optional.empty(), false, true))
                .isEqualTo(Step.FENCE);
    }

    @Test
    void confirmsRoleByQuorumOrMatchingEpoch() {
        assertThat(decideAfterPause(CONFIRMATION, LONG, Optional.empty(), true, false))
                .isEqualTo(Step.CONFIRM);
        assertThat(decideAfterPause(CONFIRMATION, SHORT, Optional.of(SHORT), false, false))
                .isEqualTo(Step.CONFIRM);
    }

    @Test
    void ignoresConfirmationFromBeforePauseOrOtherEpoch() {
        assertThat(decideAfterPause(CONFIRMATION, LONG, Optional.of(LONG), false, false))
                .isEqualTo(Step.BLOCK_CLIENTS);
        assertThat(decideAfterPause(CONFIRMATION, SHORT, Optional.empty(), false, false))
                .isEqualTo(Step.BLOCK_CLIENTS);
    }

    @Test
    void countsOnlyNewRepliesTowardQuorum() {
        StandbyReplies replies = StandbyReplies.NONE
                .withReplies(Map.of("a", "1", "b", "1"), 100)
                .withReplies(Map.of("a", "2", "b", "1"), 200)
                .withReplies(Map.of("a", "2"), 300);

        assertThat(replies.lastQuorumReplyAt(1, List.of("a", "b"))).contains(200L);
        assertThat(replies.lastQuorumReplyAt(2, List.of("a", "b"))).contains(100L);
        assertThat(replies.lastQuorumReplyAt(2, List.of("a", "c"))).isEmpty();
        assertThat(replies.sinceLastReply("b", 300)).contains(Duration.ofNanos(200));
    }

    private static Step decideWithoutPause(int required, Duration control, Optional<Duration> quorum) {
        return IsolationDecider.decide(
                new PrimaryConnectivity(required, control, Optional.empty(), quorum, Optional.empty(), false, false),
                ISOLATION,
                CONFIRMATION);
    }

    private static Step decideAfterPause(
            Duration sincePause,
            Duration control,
            Optional<Duration> confirmed,
            boolean quorumConfirmed,
            boolean clientsBlocked) {
        return IsolationDecider.decide(
                new PrimaryConnectivity(
                        1,
                        control,
                        confirmed,
                        Optional.of(Duration.ZERO),
                        Optional.of(sincePause),
                        quorumConfirmed,
                        clientsBlocked),
                ISOLATION,
                CONFIRMATION);
    }
}
