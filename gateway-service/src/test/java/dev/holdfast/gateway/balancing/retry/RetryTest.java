package dev.holdfast.gateway.balancing.retry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.traffic.Retries;
import dev.holdfast.testing.Generator;
import dev.holdfast.testing.SeededTest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RetryTest {

    private static Retries retries(int percent, int minimum) {
        return new Retries(3, Optional.of(Duration.ofSeconds(1)), true, Duration.ofSeconds(30), percent, minimum);
    }

    private final AtomicLong nanos =
            new AtomicLong(Long.MAX_VALUE - Duration.ofSeconds(30).toNanos());
    private final RetryBudget budget = new RetryBudget(nanos::get);

    @Test
    void allowsPercentageOfRequestsPlusMinimum() {
        for (int i = 0; i < 100; i++) {
            budget.recordRequest();
        }
        for (int i = 0; i < 50; i++) {
            assertThat(budget.tryAcquire(retries(20, 3))).isTrue();
        }
        assertThat(budget.tryAcquire(retries(20, 3))).isFalse();
    }

    @Test
    void refillsBudgetAfterWindow() {
        for (int i = 0; i < 30; i++) {
            assertThat(budget.tryAcquire(retries(0, 3))).isTrue();
        }
        assertThat(budget.tryAcquire(retries(0, 3))).isFalse();
        nanos.addAndGet(Duration.ofSeconds(9).toNanos());
        assertThat(budget.tryAcquire(retries(0, 3))).isFalse();
        // The budget must tolerate a wraparound of the JVM's monotonic clock.
        nanos.addAndGet(Duration.ofSeconds(60).toNanos());
        assertThat(budget.tryAcquire(retries(0, 3))).isTrue();
    }

    @SeededTest(seeds = 300)
    void neverExceedsBudgetInAnyWindow(Generator random) {
        List<Integer> steps = steps(random);
        Retries rule = retries(20, 1);
        long requests = 0;
        long taken = 0;
        RetryBudget freshBudget = new RetryBudget(nanos::get);
        for (int step : steps) {
            if (step == 0) {
                freshBudget.recordRequest();
                requests++;
            } else if (freshBudget.tryAcquire(rule)) {
                taken++;
            }
        }
        assertThat(taken).isLessThanOrEqualTo(requests * 20 / 100 + 10);
    }

    private static List<Integer> steps(Generator random) {
        return random.listOf(0, 300, () -> random.between(0, 1));
    }

    @Test
    void nodeWithoutResponsesIsUnresponsiveAfterHedgeDelay() {
        assertThat(RetryRules.unresponsiveFrom(100, 100, 20)).isEqualTo(120);
    }

    @Test
    void responsesToOtherRequestsExtendHedgeDelay() {
        assertThat(RetryRules.unresponsiveFrom(100, 105, 20)).isEqualTo(125);
        assertThat(RetryRules.unresponsiveFrom(100, 400, 20)).isEqualTo(700);
    }

    @Test
    void neverRetriesRequestThatCouldBeDuplicated() {
        for (AttemptFailure failure : AttemptFailure.values()) {
            assertThat(RetryRules.canRetry(failure, false, false)).isEqualTo(failure.wasNeverSent());
            assertThat(RetryRules.canRetry(failure, true, false)).isEqualTo(failure != AttemptFailure.OVERSIZED_HEAD);
            assertThat(RetryRules.canRetry(failure, true, true)).isFalse();
            assertThat(RetryRules.canRetry(failure, false, true)).isFalse();
        }
        assertThat(List.of("GET", "HEAD", "OPTIONS", "TRACE", "PUT", "DELETE")).allMatch(RetryRules::isIdempotent);
        assertThat(List.of("POST", "PATCH", "CONNECT", "get", "LOCK")).noneMatch(RetryRules::isIdempotent);
    }
}
