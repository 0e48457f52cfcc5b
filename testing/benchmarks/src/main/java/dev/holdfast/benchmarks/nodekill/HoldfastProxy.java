package dev.holdfast.benchmarks.nodekill;

import static org.awaitility.Awaitility.await;

import dev.holdfast.endtoend.RunningQuickstart;
import java.io.IOException;
import java.time.Duration;

/** The gateway of the quickstart, with its sample cluster. */
record HoldfastProxy(RunningQuickstart quickstart) implements ProxyUnderTest {

    static final String NAME = "holdfast";

    private static final Duration RESTART_TIMEOUT = Duration.ofMinutes(3);

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String url() {
        return quickstart.gateway();
    }

    @Override
    public void restartAll(RunningQuickstart nodes) throws IOException, InterruptedException {
        String operation = quickstart
                .control()
                .post("/api/v1/clusters/sample/rolling-restart")
                .path("id")
                .asString();
        await("all nodes are restarted")
                .atMost(RESTART_TIMEOUT)
                .pollInterval(Duration.ofMillis(200))
                .until(() -> quickstart
                        .control()
                        .get("/api/v1/operations/" + operation)
                        .path("state")
                        .asString()
                        .equals("SUCCEEDED"));
    }

    /** Does nothing, because the caller owns the quickstart. */
    @Override
    public void close() {}
}
