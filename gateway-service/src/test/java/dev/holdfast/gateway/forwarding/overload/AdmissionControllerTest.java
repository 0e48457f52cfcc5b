package dev.holdfast.gateway.forwarding.overload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.traffic.Priority;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class AdmissionControllerTest {

    @Test
    void enforcesConfiguredLimitUnderContention() throws InterruptedException {
        AdmissionController admission = new AdmissionController();
        AtomicInteger inFlight = new AtomicInteger();
        AtomicInteger peak = new AtomicInteger();
        CountDownLatch done = new CountDownLatch(16);
        try (ExecutorService threads = Executors.newFixedThreadPool(16)) {
            for (int i = 0; i < 16; i++) {
                threads.execute(() -> {
                    for (int j = 0; j < 10_000; j++) {
                        if (admission.tryAdmit(5, Priority.NORMAL, Priority.NORMAL)) {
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
            assertThat(admission.tryAdmit(5, Priority.NORMAL, Priority.NORMAL)).isTrue();
        }
        assertThat(admission.tryAdmit(5, Priority.NORMAL, Priority.NORMAL)).isFalse();
    }

    @Test
    void reservesCapacityOnlyIfHigherPrioritiesExist() {
        assertThat(admitted(100, Priority.LOW, Priority.LOW)).isEqualTo(100);
        assertThat(admitted(100, Priority.NORMAL, Priority.HIGH)).isEqualTo(75);
        assertThat(admitted(100, Priority.LOW, Priority.HIGH)).isEqualTo(50);
        assertThat(admitted(1, Priority.LOW, Priority.HIGH)).isEqualTo(1);
    }

    private static int admitted(int limit, Priority priority, Priority highest) {
        AdmissionController admission = new AdmissionController();
        int admitted = 0;
        while (admission.tryAdmit(limit, priority, highest)) {
            admitted++;
        }
        return admitted;
    }
}
