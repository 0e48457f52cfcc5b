package dev.holdfast.platform.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.ConnectException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ReplicaSelectorTest {

    private static final URI A = URI.create("http://a");
    private static final URI B = URI.create("http://b");
    private static final URI C = URI.create("http://c");

    private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 5);
    private List<URI> addresses = List.of(A, B, C);
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final ReplicaSelector<URI> replicaSelector =
            new ReplicaSelector<>("test", Duration.ofSeconds(5), nanos::get, meters);
    private int calls;

    private List<URI> nextAttemptOrder() {
        return replicaSelector.attemptOrder(addresses, addresses.size() > 1 ? calls++ : 0);
    }

    private void recordFailure(URI replica) {
        replicaSelector.recordFailure(replica, nanos.get(), new ConnectException());
    }

    private void awaitTrial() {
        nanos.addAndGet(Duration.ofSeconds(5).toNanos() + 1);
    }

    @Test
    void rotatesRoundRobin() {
        assertThat(nextAttemptOrder()).containsExactly(A, B, C);
        assertThat(nextAttemptOrder()).containsExactly(B, C, A);
        assertThat(nextAttemptOrder()).containsExactly(C, A, B);
        assertThat(nextAttemptOrder()).containsExactly(A, B, C);
    }

    @Test
    void ordersRecentlyFailedReplicaLast() {
        recordFailure(A);
        assertThat(nextAttemptOrder()).containsExactly(B, C, A);
        assertThat(nextAttemptOrder()).containsExactly(B, C, A);
        assertThat(nextAttemptOrder()).containsExactly(C, B, A);
    }

    @Test
    void restoresFailedReplicaAfterResponseOrTimeout() {
        recordFailure(A);
        replicaSelector.recordResponse(A, nanos.get());
        assertThat(nextAttemptOrder()).containsExactly(A, B, C);

        recordFailure(B);
        awaitTrial();
        assertThat(nextAttemptOrder()).containsExactly(B, C, A);
    }

    @Test
    void followsAddressChangesAndForgetsFailuresOfRemovedReplicas() {
        recordFailure(A);
        addresses = List.of(B);
        assertThat(nextAttemptOrder()).containsExactly(B);
        addresses = List.of(A, B);
        assertThat(nextAttemptOrder()).containsExactly(A, B);
    }

    @Test
    void permitsOneTrialCallAndReopensIfItFails() {
        recordFailure(A);
        awaitTrial();
        assertThat(replicaSelector.attemptOrder(addresses, 0)).containsExactly(A, B, C);
        assertThat(replicaSelector.attemptOrder(addresses, 0)).containsExactly(B, C, A);

        replicaSelector.recordCancellation(A);
        assertThat(replicaSelector.attemptOrder(addresses, 0)).containsExactly(A, B, C);

        recordFailure(A);
        assertThat(replicaSelector.attemptOrder(addresses, 0)).containsExactly(B, C, A);
        awaitTrial();
        assertThat(replicaSelector.attemptOrder(addresses, 0)).containsExactly(A, B, C);
    }

    @Test
    void reportsStateAndCallsOfEachReplica() {
        recordFailure(A);
        long startedAt = replicaSelector.nanoTime();
        nanos.addAndGet(Duration.ofHours(2).toNanos());
        replicaSelector.recordResponse(B, startedAt);

        assertThat(state(A, "open")).isEqualTo(1);
        assertThat(state(B, "closed")).isEqualTo(1);
        assertThat(meters.get("resilience4j.circuitbreaker.calls")
                        .tags("name", B.toString(), "kind", "successful")
                        .timer()
                        .totalTime(TimeUnit.HOURS))
                .isEqualTo(2);
    }

    private double state(URI replica, String state) {
        return meters.get("resilience4j.circuitbreaker.state")
                .tags("client", "test", "name", replica.toString(), "state", state)
                .gauge()
                .value();
    }

    @Test
    void removesMetersOfReplicasThatLeft() {
        nextAttemptOrder();
        addresses = List.of(B);
        nextAttemptOrder();
        // A call that was in flight ends after its replica has left.
        recordFailure(A);
        nextAttemptOrder();

        assertThat(meters.getMeters())
                .extracting(meter -> meter.getId().getTag("name"))
                .containsOnly(B.toString());
    }

    @Test
    void neverOmitsAReplicaWithAnOpenBreaker() {
        addresses.forEach(this::recordFailure);
        assertThat(nextAttemptOrder()).containsExactly(A, B, C);
    }
}
