package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.endtoend.DistributedSuite.HeldLease;
import dev.holdfast.quickstart.service.Services;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Verifies that one replica completes the work of another that is frozen and therefore cannot release its lease. */
@Tag("system")
@ExtendWith({NetworkNamespaceCondition.class, SharedDistributedSuite.class})
class ReplicaTakeoverIT {

    /** Time for the frozen replica's lease to expire and for another replica to acquire it. */
    private static final Duration TAKEOVER_TIMEOUT = Duration.ofSeconds(20);

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final DistributedSuite suite;
    private final ControlApi control;

    ReplicaTakeoverIT(DistributedSuite suite) throws IOException {
        this.suite = suite;
        this.control = suite.control();
    }

    @Test
    void rollingRestartContinuesWhenLeaseHolderFreezes() throws Exception {
        for (String node : DistributedSuite.NODES) {
            await(node + " is in rotation").atMost(TIMEOUT).until(() -> control.isInRotation(node));
        }
        Map<String, Integer> before = suite.restarts();
        try (OpenLoopLoad load = suite.startLoad()) {
            String id = control.post(DistributedSuite.CLUSTER + "/rolling-restart")
                    .path("id")
                    .asString();
            String operation = "/api/v1/operations/" + id;
            await("the first node is restarted")
                    .atMost(TIMEOUT)
                    .until(() -> !suite.restarts().equals(before));
            String frozen = freezeLeaseHolder("operation-" + id, Services.FAILOVER);
            await("the other replica completes the operation")
                    .atMost(TIMEOUT)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> control.get(operation).path("state").asString().equals("SUCCEEDED"));
            suite.thaw(frozen);
            load.runFor(Duration.ofSeconds(5)); // Lets the thawed replica attempt its pending work.
            LoadReport report = load.stop();
            System.out.println("rolling restart with a frozen lease holder: " + report);
            assertThat(report.errors()).isEmpty();
            assertThat(control.get(operation).path("state").asString()).isEqualTo("SUCCEEDED");
            for (String node : DistributedSuite.NODES) {
                assertThat(suite.restarts().getOrDefault(node, 0) - before.getOrDefault(node, 0))
                        .as("restarts of " + node)
                        .isEqualTo(1);
                assertThat(control.isInRotation(node)).isTrue();
            }
        }
    }

    @Test
    void synchronizesJoiningNodeWhenLeaseHolderFreezes() throws Exception {
        suite.declareClusterWithSynchronization("joining", "joining-1");
        await("the node is healthy and not yet synchronized")
                .atMost(TIMEOUT)
                .until(() -> phase("joining-1").equals("SYNCHRONIZING")
                        && control.nodeStatus("joining-1")
                                .path("health")
                                .asString()
                                .equals("HEALTHY"));
        String frozen = freezeLeaseHolder("synchronization", Services.REGION);
        suite.markNodesSynchronized();
        await("the other replica detects that the node is synchronized")
                .atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> phase("joining-1").equals("SERVING"));
        suite.thaw(frozen);
        assertThat(phase("joining-1")).isEqualTo("SERVING");
    }

    private String phase(String node) throws IOException, InterruptedException {
        return control.nodeStatus(node).path("phase").asString();
    }

    /** Freezes the lease holder and waits until another replica takes over. Returns the name of the frozen process. */
    private String freezeLeaseHolder(String leaseName, String service) throws Exception {
        for (String replica : List.of(service + "-1", service + "-2")) {
            suite.freeze(replica);
            HeldLease frozen = suite.lease(leaseName);
            await("lease " + leaseName + " is renewed or taken over")
                    .atMost(TAKEOVER_TIMEOUT)
                    .until(() -> !suite.lease(leaseName).equals(frozen));
            if (!suite.lease(leaseName).holder().equals(frozen.holder())) {
                return replica;
            }
            suite.thaw(replica); // The other replica holds the lease.
        }
        throw new AssertionError("no replica took over lease " + leaseName);
    }
}
