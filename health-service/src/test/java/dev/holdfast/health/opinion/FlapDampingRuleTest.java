package dev.holdfast.health.opinion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.check.FlapDamping;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.model.health.ProbeOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FlapDampingRuleTest {

    private static final FlapDamping DAMPING = new FlapDamping(3, Duration.ofMinutes(10), Duration.ofMinutes(5));

    @Test
    void dampsNodeThatReachesLimitWithinWindow() {
        assertThat(dampedUntil(0, 4)).isEmpty();
        assertThat(dampedUntil(0, 4, 11)).isEmpty();
        assertThat(dampedUntil(0, 4, 10)).contains(Duration.ofMinutes(25));
        assertThat(dampedUntil(0, 4, 11, 12)).contains(Duration.ofMinutes(25));
        assertThat(dampedUntil(0, 4, 10, 19)).isEmpty();
    }

    @Test
    void recoveryPeriodStartsAtFirstSuccessAfterLastFailure() {
        NodeCheckState state = NodeCheckState.restored(Opinion.DOWN);
        state = applyCheck(state, ProbeOutcome.SUCCESS, 12);
        state = applyCheck(state, ProbeOutcome.DEGRADED, 14);
        List<Instant> downTransitions = downTransitions(1, 2, 3);
        assertThat(FlapDampingRule.dampedUntil(downTransitions, state, Duration.ofMinutes(15), DAMPING))
                .contains(Duration.ofMinutes(17));
        state = applyCheck(state, ProbeOutcome.REFUSED, 16);
        assertThat(FlapDampingRule.dampedUntil(downTransitions, state, Duration.ofMinutes(16), DAMPING))
                .contains(Duration.ofMinutes(21));
    }

    private static NodeCheckState applyCheck(NodeCheckState state, ProbeOutcome outcome, int minute) {
        Duration at = Duration.ofMinutes(minute);
        return OpinionRule.applySample(state, new CheckSample(outcome, at, at), HealthCheck.DEFAULT);
    }

    /** Evaluates the rule at minute 20 for a node that is still failing. */
    private static Optional<Duration> dampedUntil(int... minutes) {
        return FlapDampingRule.dampedUntil(
                downTransitions(minutes), NodeCheckState.restored(Opinion.DOWN), Duration.ofMinutes(20), DAMPING);
    }

    private static List<Instant> downTransitions(int... minutes) {
        List<Instant> downTransitions = List.of();
        for (int minute : minutes) {
            downTransitions = FlapDampingRule.recordTransition(
                    downTransitions, Instant.EPOCH.plus(Duration.ofMinutes(minute)), DAMPING);
        }
        return downTransitions;
    }
}
