package dev.holdfast.benchmarks.gateway;

import dev.holdfast.benchmarks.CpuTime;
import dev.holdfast.benchmarks.proxy.ProxyProcess;
import java.time.Duration;
import java.util.Optional;

/**
 * A target of the load generator.
 *
 * @param process the proxy process; empty if requests go directly to the nodes
 */
record LoadTarget(String name, String url, Optional<ProcessHandle> process) {

    static final String HOLDFAST = "holdfast";

    /** A global gateway in front of regional gateways, excluding their CPU time. */
    static final String GLOBAL = "holdfast-global";

    /** No proxy, which shows the capacity of the load generator and the nodes. */
    static final String DIRECT = "direct";

    static LoadTarget of(ProxyProcess proxy) {
        return new LoadTarget(
                proxy.name(), proxy.url(), Optional.of(proxy.process().toHandle()));
    }

    /** Returns whether the process is a JVM, which needs a warm-up. */
    boolean isJvm() {
        return process.flatMap(each -> each.info().command())
                .filter(command -> command.endsWith("java"))
                .isPresent();
    }

    /** Returns the CPU time used so far by the process and its descendants. */
    Duration cpuTime() {
        return process.map(CpuTime::of).orElse(Duration.ZERO);
    }
}
