package dev.holdfast.endtoend;

import dev.holdfast.platform.postgres.InMemoryTempDirFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Resolves {@link RunningQuickstart} parameters to one quickstart with the default topology, shared by all test classes.
 *
 * <p>It has the region {@code local} (zones {@code a} to {@code c}), the observer {@code health-1}, and the clusters
 * {@code sample} ({@code node-1} to {@code node-3}) and {@code db} ({@code db-1} to {@code db-3}), with one node in each
 * zone. Any database node may be the primary. Tests must leave both clusters working.
 */
final class DefaultQuickstart implements ParameterResolver {

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == RunningQuickstart.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return SharedInstallations.get(context, Shared.class, DefaultQuickstart::start)
                .quickstart();
    }

    /** Discards the quickstart after a class that changes it in a way that cannot be undone. */
    static final class DiscardAfterAll implements AfterAllCallback {

        @Override
        public void afterAll(ExtensionContext context) {
            SharedInstallations.stop(context);
        }
    }

    private static Shared start() {
        try {
            Path directory = InMemoryTempDirFactory.create("holdfast default");
            return new Shared(
                    RunningQuickstart.startDefault(directory, RunningQuickstart.freePorts(), "--no-caches"), directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private record Shared(RunningQuickstart quickstart, Path directory) implements AutoCloseable {

        @Override
        public void close() throws IOException {
            quickstart.close();
            FileUtils.deleteDirectory(directory.toFile());
        }
    }
}
