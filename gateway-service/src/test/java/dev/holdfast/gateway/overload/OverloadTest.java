package dev.holdfast.gateway.overload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.gateway.overload.AdmissionController.Decision;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.traffic.Limits;
import dev.holdfast.model.traffic.Priority;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OverloadTest {

    private static final int SEED = 7;

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 50})
    void rejectsNothingAtHalfLoad(int workers) {
        SimulatedCluster cluster = new SimulatedCluster(workers, SEED);
        assertThat(cluster.run(300, 0.5, 0.5).totalRejected()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 50})
    void maintainsGoodputAndLatencyAtDoubleLoad(int workers) {
        SimulatedCluster cluster = new SimulatedCluster(workers, SEED);
        cluster.run(10, 0.5, 1);
        cluster.run(5, 2, 1); // Finds the limit and drains the requests that were admitted earlier.
        SimulatedCluster.Outcome overloaded = cluster.run(60, 2, 1);
        assertThat(overloaded.goodput()).isGreaterThan(0.95);
        // Without a limit, latency would eventually reach a minute.
        assertThat(overloaded.meanMillis()).isLessThan(100);
        assertThat(cluster.run(60, 0.5, 1).totalRejected()).isLessThan(workers);
        assertThat(cluster.run(60, 0.5, 1).totalRejected()).isZero();
    }

    @Test
    void rejectsLowPrioritiesFirst() {
        SimulatedCluster cluster = new SimulatedCluster(50, SEED);
        cluster.run(10, 0.5, 0.4);
        cluster.run(5, 2, 0.4);
        SimulatedCluster.Outcome overloaded = cluster.run(60, 2, 0.4);
        assertThat(overloaded.goodput()).isGreaterThan(0.95);
        assertThat(overloaded.rejected(Priority.HIGH)).isLessThan(overloaded.completed(Priority.HIGH) / 100);
        assertThat(overloaded.rejected(Priority.LOW)).isPositive();
    }

    /** At 100 times the latency, admitted requests end together, as with timeouts, and then none ends for a second. */
    @ParameterizedTest
    @ValueSource(ints = {10, 100})
    void adaptsBaselineWhenClusterSlowsWithoutQueuing(int times) {
        SimulatedCluster cluster = new SimulatedCluster(100_000, SEED);
        double load = 1000.0 / 100_000 / 100; // 1000 requests per second that never queue.
        cluster.run(10, load, 1);
        cluster.slowDown(times);
        cluster.run(5, load, 1);
        assertThat(cluster.run(60, load, 1).totalRejected()).isZero();
    }

    @Test
    void removesLimitWhenNoRequestIsPending() {
        SimulatedCluster cluster = new SimulatedCluster(50, SEED);
        cluster.run(10, 0.5, 1);
        cluster.run(5, 2, 1);
        assertThat(cluster.isLimited()).isTrue();
        cluster.run(1, 0.0002, 1);
        assertThat(cluster.isLimited()).isFalse();
    }

    @Test
    void findsLimitAfterIdlePeriod() {
        SimulatedCluster cluster = new SimulatedCluster(50, SEED);
        cluster.run(10, 0.5, 1);
        cluster.run(600, 0.0002, 1);
        cluster.run(5, 2, 1);
        assertThat(cluster.run(10, 2, 1).goodput()).isGreaterThan(0.95);
    }

    @Test
    void doesNotCountDownloadsAndWebSocketsAsQueuing() {
        SimulatedCluster cluster = new SimulatedCluster(50, SEED);
        cluster.openEndlessStreams(1000);
        cluster.run(10, 0.5, 1);
        cluster.run(5, 2, 1);
        assertThat(cluster.run(60, 2, 1).goodput()).isGreaterThan(0.95);
    }

    @Test
    void enforcesConfiguredLimitUnderContention() throws InterruptedException {
        Limits limits = new Limits(Optional.empty(), Optional.of(5), false);
        AdmissionController admission = new AdmissionController(new ClusterId("c"), 0);
        AtomicInteger inFlight = new AtomicInteger();
        AtomicInteger peak = new AtomicInteger();
        CountDownLatch done = new CountDownLatch(16);
        try (ExecutorService threads = Executors.newFixedThreadPool(16)) {
            for (int i = 0; i < 16; i++) {
                threads.execute(() -> {
                    for (int j = 0; j < 10_000; j++) {
                        if (admission.tryAdmit(limits, Priority.NORMAL, Priority.NORMAL) == Decision.ADMITTED) {
                            peak.accumulateAndGet(inFlight.incrementAndGet(), Math::max);
                            inFlight.decrementAndGet();
                            admission.release();
                        }
                    }
                    done.countDown();
                });
            }
            done.await();
        }
        assertThat(peak.get()).isBetween(1, 5);
        for (int i = 0; i < 5; i++) {
            assertThat(admission.tryAdmit(limits, Priority.NORMAL, Priority.NORMAL))
                    .isEqualTo(Decision.ADMITTED);
        }
        assertThat(admission.tryAdmit(limits, Priority.NORMAL, Priority.NORMAL)).isEqualTo(Decision.LIMIT_REACHED);
    }

    @Test
    void reservesCapacityOnlyIfHigherPrioritiesExist() {
        Limits limits = new Limits(Optional.empty(), Optional.of(100), false);
        assertThat(admitted(limits, Priority.LOW, Priority.LOW)).isEqualTo(100);
        assertThat(admitted(limits, Priority.NORMAL, Priority.HIGH)).isEqualTo(75);
        assertThat(admitted(limits, Priority.LOW, Priority.HIGH)).isEqualTo(50);
        assertThat(admitted(new Limits(Optional.empty(), Optional.of(1), false), Priority.LOW, Priority.HIGH))
                .isEqualTo(1);
    }

    private static int admitted(Limits limits, Priority priority, Priority highest) {
        AdmissionController admission = new AdmissionController(new ClusterId("c"), 0);
        int admitted = 0;
        while (admission.tryAdmit(limits, priority, highest) == Decision.ADMITTED) {
            admitted++;
        }
        return admitted;
    }
}
