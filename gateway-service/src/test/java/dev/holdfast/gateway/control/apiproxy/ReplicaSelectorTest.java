package dev.holdfast.gateway.control.apiproxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ReplicaSelectorTest {

    private static final URI A = URI.create("http://a");
    private static final URI B = URI.create("http://b");
    private static final URI C = URI.create("http://c");

    private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 5);
    private List<URI> addresses = List.of(A, B, C);
    private final ReplicaSelector replicaSelector =
            new ReplicaSelector(() -> addresses, Duration.ofSeconds(5), nanos::get);

    @Test
    void rotatesRoundRobin() {
        assertThat(replicaSelector.nextAttemptOrder()).containsExactly(A, B, C);
        assertThat(replicaSelector.nextAttemptOrder()).containsExactly(B, C, A);
        assertThat(replicaSelector.nextAttemptOrder()).containsExactly(C, A, B);
        assertThat(replicaSelector.nextAttemptOrder()).containsExactly(A, B, C);
    }

    @Test
    void ordersRecentlyFailedReplicaLast() {
        replicaSelector.recordFailure(A);
        assertThat(replicaSelector.nextAttemptOrder()).containsExactly(B, C, A);
        assertThat(replicaSelector.nextAttemptOrder()).containsExactly(B, C, A);
        assertThat(replicaSelector.nextAttemptOrder()).containsExactly(C, B, A);
    }

    @Test
    void restoresFailedReplicaAfterResponseOrTimeout() {
        replicaSelector.recordFailure(A);
        replicaSelector.recordResponse(A);
        assertThat(replicaSelector.nextAttemptOrder()).containsExactly(A, B, C);

        replicaSelector.recordFailure(B);
        nanos.addAndGet(Duration.ofSeconds(5).toNanos());
        assertThat(replicaSelector.nextAttemptOrder()).containsExactly(B, C, A);
    }

    @Test
    void followsAddressChangesAndForgetsFailuresOfRemovedReplicas() {
        replicaSelector.recordFailure(A);
        addresses = List.of(B);
        assertThat(replicaSelector.nextAttemptOrder()).containsExactly(B);
        addresses = List.of(A, B);
        assertThat(replicaSelector.nextAttemptOrder()).containsExactly(A, B);
    }
}
