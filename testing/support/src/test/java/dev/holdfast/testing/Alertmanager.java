package dev.holdfast.testing;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A real Alertmanager that does not group alerts, so each alert that it notifies of is one recorded request. */
public final class Alertmanager implements AutoCloseable {

    private final Path directory;
    private final String address;
    private final WebhookRecorder notifications = new WebhookRecorder();
    private Optional<Process> process = Optional.empty();

    /** Prepares a server that is not started yet. */
    public Alertmanager(Path directory, String host, int port) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.address = host + ":" + port;
        Files.writeString(directory.resolve("alertmanager.yml"), """
                route: {receiver: test, group_by: ['...'], group_wait: 1s, group_interval: 1s}
                receivers: [{name: test, webhook_configs: [{url: "%s"}]}]
                """.formatted(notifications.url()));
    }

    /** Returns the program from the {@code PATH}. Skips the test if it is missing, or fails it if {@code CI} is set. */
    public static Path program() {
        return OptionalTools.require(
                Stream.of("prometheus-alertmanager", "alertmanager")
                        .flatMap(OptionalTools::onPath)
                        .findFirst(),
                "Alertmanager; run apt-get install prometheus-alertmanager");
    }

    /** Starts the server and waits until it is ready. Silences and the notification log survive a restart. */
    public void start() throws IOException {
        process = Optional.of(new ProcessBuilder(
                        program().toString(),
                        "--config.file=alertmanager.yml",
                        "--storage.path=data",
                        "--cluster.listen-address=",
                        "--web.listen-address=" + address)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("alertmanager.log").toFile()))
                .start());
        await("Alertmanager is ready")
                .atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(() -> !get("/-/ready").isEmpty());
    }

    public void stop() {
        process.ifPresent(running -> {
            running.destroy();
            running.onExit().join();
        });
    }

    public URI url() {
        return URI.create("http://" + address);
    }

    public String get(String path) throws IOException {
        try (InputStream body = url().resolve(path).toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Returns the bodies of the notifications that Alertmanager has sent, oldest first. */
    public List<String> notifications() {
        return notifications.requests().stream()
                .map(WebhookRecorder.Request::body)
                .toList();
    }

    @Override
    public void close() {
        stop();
        notifications.close();
    }
}
