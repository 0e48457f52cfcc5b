package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.json.JsonMapper;

@ExtendWith(SharedQuickstart.class)
@Tag("system")
class ControlPlaneLossIT {

    /** Timeout for all five control services to restart at once, which takes about 45 s on two loaded cores. */
    private static final Duration RESTART_TIMEOUT = Duration.ofMinutes(2);

    /** Requests per second. Five starting JVMs leave the gateway, which may be cold, a fraction of a core. */
    private static final int RATE_DURING_RESTART = 50;

    private final RunningQuickstart quickstart;
    private final ControlApi control;

    ControlPlaneLossIT(RunningQuickstart quickstart) {
        this.quickstart = quickstart;
        this.control = quickstart.control();
    }

    @Test
    void killingEachControlServiceInTurnFailsNoRequest() throws Exception {
        try (OpenLoopLoad load = OpenLoopLoad.start(quickstart)) {
            for (String service : ControlServices.NAMES) {
                long before = quickstart.pid(service).orElseThrow();
                quickstart.kill(service);
                quickstart.awaitRestarted(service, before);
                quickstart.startProcess(service); // Waits until it is ready.
            }
            LoadReport report = load.stop();
            System.out.println("each control service killed in turn: " + report);
            assertThat(report.errors()).isEmpty();
        }
    }

    @Test
    void ejectsNodeThatDiesWhileAllControlServicesAreDown() throws Exception {
        try (OpenLoopLoad load =
                OpenLoopLoad.start(quickstart.gateway(), RATE_DURING_RESTART).runFor(Duration.ofSeconds(1))) {
            Map<String, Long> before = new HashMap<>();
            for (String service : ControlServices.NAMES) {
                before.put(service, quickstart.pid(service).orElseThrow());
            }
            for (String service : ControlServices.NAMES) {
                quickstart.kill(service);
            }
            quickstart.kill("node-2");
            Instant killed = Instant.now();
            awaitVerdict("node-2", "UNHEALTHY");
            LoadReport report = load.stop();
            System.out.println("all control services killed, then a node: verdict after "
                    + Duration.between(killed, Instant.now()).toMillis() + " ms; " + report);
            assertThat(report.errors()).isEmpty();
            assertThat(report.countServedBy("node-2", killed.plusMillis(50), Instant.MAX))
                    .isZero();
            before.forEach(quickstart::awaitRestarted);
        }
    }

    @Test
    void ejectsNodeThatDiesDuringStoreRestart() throws Exception {
        try (OpenLoopLoad load = OpenLoopLoad.start(quickstart).runFor(Duration.ofSeconds(1))) {
            long before = quickstart.pid("postgres").orElseThrow();
            quickstart.kill("postgres");
            quickstart.kill("node-4");
            Instant killed = Instant.now();
            quickstart.awaitRestarted("postgres", before);
            awaitVerdict("node-4", "UNHEALTHY");
            LoadReport report = load.stop();
            System.out.println("store killed, then a node: verdict after "
                    + Duration.between(killed, Instant.now()).toMillis() + " ms; " + report);
            assertThat(report.errors()).isEmpty();
            assertThat(report.countServedBy("node-4", killed.plusMillis(50), Instant.MAX))
                    .isZero();
        }
    }

    @Test
    void gatewayStartsFromSnapshotWithoutStoreAndSkipsUnhealthyNodes() throws Exception {
        Http.post(quickstart.node("node-3") + "/faults?health=503");
        awaitVerdict("node-3", "UNHEALTHY");
        await("node-3 is out of rotation").until(() -> !control.isInRotation("node-3"));
        quickstart.stopProcess("postgres");
        TimeUnit.SECONDS.sleep(1); // The gateway saves its snapshot within half a second.
        long before = quickstart.pid("gateway-service").orElseThrow();
        quickstart.kill("gateway-service");
        quickstart.awaitRestarted("gateway-service", before);
        quickstart.startProcess("gateway-service"); // Waits until it is ready.
        long requestsBefore = requests("node-3");
        try (OpenLoopLoad load = OpenLoopLoad.start(quickstart).runFor(Duration.ofSeconds(5))) {
            LoadReport report = load.stop();
            System.out.println("gateway started without the store: " + report);
            assertThat(report.errors()).isEmpty();
            assertThat(report.responsesByNode()).containsOnlyKeys("node-1", "node-2", "node-4");
            assertThat(requests("node-3")).isEqualTo(requestsBefore);
        } finally {
            quickstart.startProcess("postgres");
        }
    }

    private void awaitVerdict(String node, String verdict) {
        await(node + " is " + verdict)
                .atMost(RESTART_TIMEOUT)
                .pollInterval(Duration.ofMillis(100))
                .ignoreExceptionsInstanceOf(IOException.class) // The control API may be unavailable.
                .until(() -> control.nodeStatus(node).path("health").asString().equals(verdict));
    }

    private long requests(String node) throws IOException, InterruptedException {
        return JsonMapper.shared()
                .readTree(Http.get(quickstart.node(node) + "/faults").body())
                .path("requests")
                .asLong();
    }
}
