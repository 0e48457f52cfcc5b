package dev.holdfast.gateway;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.util.FileSystemUtils;

/** Runs one gateway for all tests of a class, and deletes its clusters after each test. */
final class SharedGateway implements BeforeAllCallback, AfterEachCallback, AfterAllCallback {

    private final List<String> settings;

    private @Nullable Path directory;

    private @Nullable TestGateway gateway;

    /** @param settings such as {@code --holdfast.gateway.limits.body=1MB} */
    SharedGateway(String... settings) {
        this.settings = List.of(settings);
    }

    TestGateway get() {
        return Objects.requireNonNull(gateway, "register the extension in a static field");
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        directory = Files.createTempDirectory("holdfast-gateway");
        gateway = TestGateway.start(directory, settings.toArray(String[]::new));
    }

    @Override
    public void afterEach(ExtensionContext context) {
        get().deleteClusters();
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        get().close();
        FileSystemUtils.deleteRecursively(directory);
    }
}
