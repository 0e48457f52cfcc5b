package dev.holdfast.gateway.http.transport;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.test.StepVerifier;
import reactor.test.publisher.TestPublisher;
import reactor.test.scheduler.VirtualTimeScheduler;

class ReadTimeoutTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final Duration BELOW_TIMEOUT = Duration.ofSeconds(9);

    private final VirtualTimeScheduler time = VirtualTimeScheduler.create();
    private final TestPublisher<String> node = TestPublisher.create();
    private final ReadTimeout timeout = new ReadTimeout(
            TIMEOUT,
            (task, delay) -> time.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS),
            () -> time.now(TimeUnit.NANOSECONDS));

    @AfterEach
    void stop() {
        time.dispose();
    }

    private void advanceClock(Duration duration) {
        time.advanceTimeBy(duration);
    }

    @Test
    void failsResponseWhenNodeStopsSending() {
        StepVerifier.create(timeout.apply(node.flux()))
                .then(() -> advanceClock(BELOW_TIMEOUT))
                .then(() -> node.next("first"))
                .expectNext("first")
                .then(() -> advanceClock(BELOW_TIMEOUT))
                .then(() -> node.next("second"))
                .expectNext("second")
                .then(() -> advanceClock(TIMEOUT))
                .expectError(TimeoutException.class)
                .verify(TIMEOUT);
        node.assertCancelled();
    }

    @Test
    void doesNotTimeOutWhileClientAppliesBackpressure() {
        StepVerifier.create(timeout.apply(node.flux()), 1)
                .then(() -> node.next("first"))
                .expectNext("first")
                .then(() -> advanceClock(TIMEOUT.multipliedBy(10)))
                .thenRequest(1)
                .then(() -> advanceClock(BELOW_TIMEOUT))
                .then(() -> node.next("second"))
                .expectNext("second")
                .then(node::complete)
                .expectComplete()
                .verify(TIMEOUT);
    }
}
