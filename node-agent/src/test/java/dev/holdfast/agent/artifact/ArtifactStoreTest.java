package dev.holdfast.agent.artifact;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.model.deployment.Artifact;
import dev.holdfast.model.secret.SecretUrl;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArtifactStoreTest {

    private static final int MAX_SIZE = 1000;

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    private FileServer server;
    private ArtifactStore store;

    @BeforeEach
    void start() throws IOException {
        server = new FileServer();
        store = store(TIMEOUT);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private ArtifactStore store(Duration timeout) throws IOException {
        return new ArtifactStore(directory, new HttpDownloader(MAX_SIZE, timeout));
    }

    @Test
    void cachesArtifactUntilUnused() throws Exception {
        Artifact artifact = server.serve("/shop-1.sh", "echo hello");
        assertThat(store.find(artifact)).isEmpty();

        Path file = store.fetch(artifact);

        assertThat(file).hasContent("echo hello").isExecutable();
        assertThat(store.find(artifact)).contains(file);
        assertThat(store.fetch(artifact)).isEqualTo(file);
        assertThat(server.requests()).isEqualTo(1);

        store.deleteUnless(artifact.sha256()::equals);
        assertThat(file).exists();
        store.deleteUnless(_ -> false);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void followsRedirects() throws Exception {
        Artifact artifact = server.serve("/new", "echo hello");
        Artifact moved = server.serveWith("/old", "echo hello", exchange -> {
            exchange.getResponseHeaders().set("Location", artifact.url().toString());
            exchange.sendResponseHeaders(302, -1);
        });

        assertThat(store.fetch(moved)).hasContent("echo hello");
    }

    @Test
    void concurrentFetchesShareOneDownload() throws Exception {
        Artifact artifact = server.serve("/shop-1.sh", "echo hello");
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Callable<Path> fetch = () -> store.fetch(artifact);
            for (Future<Path> file : threads.invokeAll(List.of(fetch, fetch, fetch, fetch))) {
                assertThat(file.get()).hasContent("echo hello");
            }
        }

        assertThat(server.requests()).isEqualTo(1);
    }

    @Test
    void discardsFileWithWrongDigest() {
        Artifact served = server.serve("/shop-1.sh", "echo spoiled");

        assertFetchFails(
                new Artifact(served.url(), "0".repeat(64)), "has SHA-256 " + served.sha256() + ", expected 000");
    }

    @Test
    void reportsStatusAndRedactsUrl() {
        Artifact missing = server.serveWith("/shop-1.sh", "", exchange -> exchange.sendResponseHeaders(404, -1));

        assertFetchFails(
                new Artifact(SecretUrl.parse(missing.url() + "?token=secret"), missing.sha256()),
                "/shop-1.sh: the server returned status 404");
    }

    @Test
    void rejectsOversizedArtifact() {
        String large = "x".repeat(MAX_SIZE + 1);
        assertFetchFails(server.serve("/announced", large), "the size of 1001 bytes exceeds the limit of 1000");

        Artifact endless = server.serveWith("/endless", large, exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(large.getBytes(StandardCharsets.UTF_8));
        });
        assertFetchFails(endless, "1000");
    }

    @Test
    void rejectsArtifactLargerThanFreeSpace() throws Exception {
        store = new ArtifactStore(directory, new HttpDownloader(Long.MAX_VALUE, TIMEOUT));

        assertFetchFails(server.servePartialBody("/huge", 1L << 60), "are free in " + directory);
    }

    @Test
    void timesOutOnUnresponsiveServer() throws Exception {
        store = store(Duration.ofSeconds(1));

        assertFetchFails(server.serveNoResponse("/silent"), "timed out after 1 s");
        assertFetchFails(server.servePartialBody("/stuck", 11), "timed out after 1 s");
    }

    @Test
    void interruptedDownloadLeavesNoFile() throws Exception {
        Artifact silent = server.serveNoResponse("/silent");
        Thread fetching = Thread.ofVirtual()
                .start(() -> assertThatThrownBy(() -> store.fetch(silent)).isInstanceOf(InterruptedException.class));
        Awaitility.await().atMost(TIMEOUT).until(() -> server.requests() == 1);

        fetching.interrupt();

        assertThat(fetching.join(TIMEOUT)).isTrue();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void deletesPartialFilesOnStartup() throws Exception {
        Files.createTempFile(directory, "", ".draft");

        store = store(TIMEOUT);

        assertThat(directory).isEmptyDirectory();
    }

    private void assertFetchFails(Artifact artifact, String reason) {
        assertThatThrownBy(() -> store.fetch(artifact))
                .isInstanceOf(ArtifactException.class)
                .hasMessageContaining(reason)
                .hasMessageNotContaining("secret");
        assertThat(directory).isEmptyDirectory();
    }
}
