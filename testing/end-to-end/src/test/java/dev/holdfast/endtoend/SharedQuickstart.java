package dev.holdfast.endtoend;

import static org.awaitility.Awaitility.await;

import dev.holdfast.platform.postgres.InMemoryTempDirFactory;
import dev.holdfast.quickstart.node.SampleNodes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Provides one quickstart for all tests, and restores it to a healthy state before each test. */
final class SharedQuickstart implements ParameterResolver, BeforeEachCallback {

    /** The quickstart skips the gateway's warm-up, so a new gateway responds slowly until the JIT compiler has run. */
    private static final int WARM_UP_REQUESTS = 2_000;

    private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(3);

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == RunningQuickstart.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return shared(context).quickstart();
    }

    @Override
    public void beforeEach(ExtensionContext context) throws Exception {
        System.out.println("--- " + context.getDisplayName());
        Shared shared = shared(context);
        RunningQuickstart quickstart = shared.quickstart();
        restore(quickstart);
        // The previous test may have restarted the gateway.
        long gateway = quickstart.pid("gateway-service").orElseThrow();
        if (shared.warmGatewayPids().add(gateway)) {
            for (int request = 0; request < WARM_UP_REQUESTS; request++) {
                Http.get(quickstart.gateway());
            }
        }
    }

    private static Shared shared(ExtensionContext context) {
        return SharedInstallations.get(context, Shared.class, SharedQuickstart::start);
    }

    private record Shared(RunningQuickstart quickstart, Path directory, Set<Long> warmGatewayPids)
            implements AutoCloseable {

        @Override
        public void close() throws IOException {
            quickstart.close();
            FileUtils.deleteDirectory(directory.toFile());
        }
    }

    private static Shared start() {
        try {
            Path directory = InMemoryTempDirFactory.create("holdfast end to end");
            RunningQuickstart quickstart =
                    RunningQuickstart.start(directory, RunningQuickstart.freePorts(), "--no-database");
            return new Shared(quickstart, directory, new HashSet<>());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Reverts the faults of the previous test, and waits until all four nodes are in rotation. */
    private static void restore(RunningQuickstart quickstart) throws IOException, InterruptedException {
        for (long pid : quickstart.processes().values()) {
            RunningQuickstart.signal("CONT", pid);
        }
        quickstart.startProcess("postgres");
        for (String service : ControlServices.NAMES) {
            quickstart.startProcess(service);
        }
        quickstart.startProcess("gateway-service");
        for (String node : SampleNodes.names()) {
            if (quickstart.pid(node).isEmpty()) { // A running node may be set to fail its checks.
                quickstart.startProcess(node);
            }
            Http.post(quickstart.node(node) + "/faults?status=none");
            Http.post(quickstart.node(node) + "/faults?health=none");
        }
        ControlApi control = quickstart.control();
        await("all four nodes are in rotation")
                .atMost(RECOVERY_TIMEOUT)
                .pollInterval(Duration.ofMillis(200))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> {
                    for (String node : SampleNodes.names()) {
                        if (!control.isInRotation(node)) {
                            return false;
                        }
                    }
                    return true;
                });
    }
}
