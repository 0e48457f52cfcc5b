package dev.holdfast.benchmarks.nodekill;

import dev.holdfast.endtoend.RunningQuickstart;
import dev.holdfast.quickstart.node.SampleNodes;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A proxy in front of the four sample nodes. */
interface ProxyUnderTest extends AutoCloseable {

    /** Returns the name shown in the results. */
    String name();

    /** Returns the base URL of the proxy. */
    String url();

    /** Long enough for every proxy to detect that a node has recovered. */
    Duration RECOVERY_DELAY = Duration.ofSeconds(3);

    /**
     * Restarts the nodes one at a time. By default the proxy is not notified, but has time to detect each node's
     * recovery before the next restart.
     */
    default void restartAll(RunningQuickstart nodes) throws IOException, InterruptedException {
        for (String node : SampleNodes.names()) {
            long before = nodes.pid(node).orElseThrow();
            nodes.restart(node);
            nodes.awaitRestarted(node, before);
            TimeUnit.NANOSECONDS.sleep(RECOVERY_DELAY.toNanos());
        }
    }

    @Override
    void close();
}
