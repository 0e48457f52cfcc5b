package dev.holdfast.health.opinion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.model.health.ProbeOutcome;
import dev.holdfast.testing.Generator;
import dev.holdfast.testing.SeededTest;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class OpinionRuleTest {

    private static final HealthCheck CHECK = HealthCheck.DEFAULT;

    /** Simulates one observer's checks of one node, at the intervals that the rule sets. */
    private static final class Checks {

        final HealthCheck check;
        NodeCheckState state = NodeCheckState.NEW;
        Duration now = Duration.ZERO;
        int transitions;

        Checks() {
            this(CHECK);
        }

        Checks(HealthCheck check) {
            this.check = check;
        }

        Checks recordCheck(ProbeOutcome outcome) {
            Duration started = now;
            state = OpinionRule.applySample(state, new CheckSample(outcome, started, started.plusMillis(3)), check);
            OpinionRule.pendingOpinion(state, check).ifPresent(opinion -> {
                state = state.withOpinion(opinion);
                transitions++;
            });
            now = started.plus(OpinionRule.nextInterval(state, check));
            return this;
        }

        Checks recordCheck(ProbeOutcome outcome, int times) {
            for (int i = 0; i < times; i++) {
                recordCheck(outcome);
            }
            return this;
        }

        /** Records successes until the node is UP, and returns how long that took. */
        Duration succeedUntilUp() {
            Duration from = now;
            while (!state.hasOpinion(Opinion.UP)) {
                recordCheck(ProbeOutcome.SUCCESS);
            }
            return now.minus(from);
        }
    }

    @Test
    void firstSuccessMarksNewNodeUp() {
        assertThat(new Checks().recordCheck(ProbeOutcome.SUCCESS).state.opinion())
                .contains(Opinion.UP);
    }

    @Test
    void newNodeIsDownAfterFallFailures() {
        Checks checks = new Checks().recordCheck(ProbeOutcome.REFUSED, 2);
        assertThat(checks.state.opinion()).isEmpty();
        assertThat(checks.recordCheck(ProbeOutcome.REFUSED).state.opinion()).contains(Opinion.DOWN);
    }

    @SeededTest
    void fallConsecutiveFailuresAlwaysMarkNodeDown(Generator random) {
        List<Boolean> before = random.listOf(0, 200, random::nextBoolean);
        Checks checks = new Checks();
        before.forEach(success -> checks.recordCheck(success ? ProbeOutcome.SUCCESS : ProbeOutcome.TIMEOUT));
        Duration from = checks.now;
        checks.recordCheck(ProbeOutcome.TIMEOUT, CHECK.fall());
        assertThat(checks.state.opinion()).contains(Opinion.DOWN);
        assertThat(checks.now.minus(from)).isLessThanOrEqualTo(CHECK.interval().multipliedBy(CHECK.fall()));
    }

    @Test
    void usesFastIntervalAfterFirstFailure() {
        HealthCheck check = HealthCheck.POSTGRESQL;
        Checks checks = new Checks(check).recordCheck(ProbeOutcome.SUCCESS, 2);
        assertThat(checks.now).isEqualTo(check.interval().multipliedBy(2));

        Duration from = checks.now;
        checks.recordCheck(ProbeOutcome.TIMEOUT, check.fall());
        assertThat(checks.state.opinion()).contains(Opinion.DOWN);
        assertThat(checks.now.minus(from))
                .isEqualTo(check.effectiveFastInterval().multipliedBy(check.fall()));
        assertThat(checks.succeedUntilUp()).isLessThan(check.interval().multipliedBy(2));
    }

    @SeededTest
    void changesOpinionOnlyAfterRequiredStreak(Generator random) {
        List<Boolean> outcomes = random.listOf(0, 300, random::nextBoolean);
        Checks checks = new Checks();
        for (boolean success : outcomes) {
            NodeCheckState before = checks.state;
            checks.recordCheck(success ? ProbeOutcome.SUCCESS : ProbeOutcome.REFUSED);
            int streak = checks.state.streak().orElseThrow().length();
            if (before.hasOpinion(Opinion.UP) && checks.state.hasOpinion(Opinion.DOWN)) {
                assertThat(streak).isEqualTo(CHECK.fall());
            }
            if (before.hasOpinion(Opinion.DOWN) && checks.state.hasOpinion(Opinion.UP)) {
                assertThat(streak).isGreaterThanOrEqualTo(OpinionRule.RECOVERY_CHECKS);
            }
            assertThat(checks.state.flapPenalty()).isBetween(0, OpinionRule.MAX_FLAP_PENALTY);
        }
    }

    @Test
    void recoversAfterRiseIntervalsWithoutFlapping() {
        Checks checks = new Checks().recordCheck(ProbeOutcome.SUCCESS, 100).recordCheck(ProbeOutcome.REFUSED, 10);
        assertThat(checks.succeedUntilUp()).isBetween(Duration.ofSeconds(2), Duration.ofMillis(3_100));
    }

    @Test
    void failureSoonAfterStartupIsNotFlapping() {
        Checks checks = new Checks().recordCheck(ProbeOutcome.SUCCESS, 2).recordCheck(ProbeOutcome.REFUSED, 3);
        assertThat(OpinionRule.recoveryTime(checks.state, CHECK)).isEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void failureSoonAfterRecoveryDoublesRecoveryTime() {
        Checks checks = new Checks().recordCheck(ProbeOutcome.SUCCESS, 100);
        Duration last = Duration.ZERO;
        for (int i = 0; i < 4; i++) {
            checks.recordCheck(ProbeOutcome.REFUSED, 3);
            Duration now = OpinionRule.recoveryTime(checks.state, CHECK);
            assertThat(now).isGreaterThan(last);
            last = now;
            checks.succeedUntilUp();
        }
        checks.recordCheck(ProbeOutcome.SUCCESS, 300).recordCheck(ProbeOutcome.REFUSED, 3);
        assertThat(OpinionRule.recoveryTime(checks.state, CHECK)).isEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void capsRecoveryTime() {
        Checks checks = new Checks();
        for (int i = 0; i < 50; i++) {
            checks.recordCheck(ProbeOutcome.SUCCESS).recordCheck(ProbeOutcome.REFUSED);
        }
        assertThat(OpinionRule.recoveryTime(checks.state, CHECK)).isEqualTo(Duration.ofSeconds(32));
    }

    @Test
    void checksOnlyRecoveringNodeMoreOften() {
        Checks checks = new Checks().recordCheck(ProbeOutcome.SUCCESS);
        assertThat(OpinionRule.nextInterval(checks.state, CHECK)).isEqualTo(Duration.ofSeconds(1));
        checks.recordCheck(ProbeOutcome.REFUSED, 3);
        assertThat(OpinionRule.nextInterval(checks.state, CHECK)).isEqualTo(Duration.ofSeconds(1));
        checks.recordCheck(ProbeOutcome.SUCCESS);
        assertThat(OpinionRule.nextInterval(checks.state, CHECK)).isEqualTo(Duration.ofMillis(125));
    }

    @Test
    void longerRecoveryTakesNoMoreChecksUntilNormalRateIsReached() {
        Checks checks = new Checks().recordCheck(ProbeOutcome.SUCCESS).recordCheck(ProbeOutcome.REFUSED, 3);

        for (int millis : List.of(125, 250, 500, 1_000, 1_000)) {
            checks.recordCheck(ProbeOutcome.SUCCESS);
            assertThat(OpinionRule.nextInterval(checks.state, CHECK)).isEqualTo(Duration.ofMillis(millis));
            checks.recordCheck(ProbeOutcome.TIMEOUT);
        }
    }

    @Test
    void randomlyFailingNodeRarelyRecovers() {
        int totalTransitions = 0;
        for (int seed = 0; seed < 10_000; seed++) {
            Random coin = new Random(seed);
            Checks checks = new Checks().recordCheck(ProbeOutcome.SUCCESS, 60);
            Duration end = checks.now.plusSeconds(60);
            while (checks.now.compareTo(end) < 0) {
                checks.recordCheck(coin.nextBoolean() ? ProbeOutcome.SUCCESS : ProbeOutcome.TIMEOUT);
            }
            totalTransitions += checks.transitions - 1;
        }
        assertThat(totalTransitions)
                .as("one DOWN transition per seed, and rarely more")
                .isLessThanOrEqualTo(10_010);
    }

    @Test
    void refusedConnectionRulesOutNetworkFailureForStreak() {
        Checks checks = new Checks().recordCheck(ProbeOutcome.SUCCESS).recordCheck(ProbeOutcome.TIMEOUT);
        assertThat(checks.state.isPossiblyUnreachable()).isTrue();
        assertThat(checks.recordCheck(ProbeOutcome.REFUSED).state.isPossiblyUnreachable())
                .isFalse();
        assertThat(checks.recordCheck(ProbeOutcome.TIMEOUT).state.isPossiblyUnreachable())
                .isFalse();
    }
}
