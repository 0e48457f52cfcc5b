package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.testing.FreePort;
import dev.holdfast.testing.OptionalTools;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** A Keycloak that keeps its data in the database {@code keycloak} of {@link BlueGreen}, behind the gateway. */
final class KeycloakOnPostgres implements AutoCloseable {

    private static final Duration START_TIMEOUT = Duration.ofMinutes(10);
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final String USERS = "/admin/realms/master/users";

    private final Path home;
    private final int port;
    private @Nullable Process process;

    /** Copies the installation to {@code home}, because a start changes it. */
    KeycloakOnPostgres(Path home) throws Exception {
        Path script = OptionalTools.require(
                OptionalTools.onPath("kc.sh").findFirst(),
                "Keycloak; run .ci/install-keycloak DIRECTORY, and put DIRECTORY/bin on the PATH");
        SystemCommand.run("cp", "-r", script.resolveSibling("..").toString(), home.toString());
        this.home = home;
        this.port = FreePort.find();
    }

    /** Starts the server, which creates or checks its schema. */
    void start(int databasePort) throws IOException {
        Path log = home.resolve("keycloak.log");
        ProcessBuilder builder = new ProcessBuilder(
                        home.resolve("bin/kc.sh").toString(),
                        "start-dev",
                        "--db=postgres",
                        "--db-url=jdbc:postgresql://127.0.0.1:" + databasePort + "/keycloak",
                        "--db-username=" + BlueGreen.ROLE,
                        "--db-password=" + BlueGreen.PASSWORD,
                        "--bootstrap-admin-username=admin",
                        "--bootstrap-admin-password=admin",
                        "--http-host=127.0.0.1",
                        "--http-port=" + port)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment()
                .putAll(Map.of(
                        "JAVA_HOME", System.getProperty("java.home"), "JAVA_OPTS_APPEND", "-XX:TieredStopAtLevel=1"));
        Process started = builder.start();
        process = started;
        await().atMost(START_TIMEOUT)
                .until(() -> !started.isAlive() || Files.readString(log).contains("Listening on"));
        assertThat(Files.readString(log)).contains("Listening on");
    }

    /** Logs in as the administrator. Retries, because the server's pool can hold connections that were closed. */
    String logIn() {
        return await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(
                        () -> JSON.readTree(
                                        send(
                                                request("/realms/master/protocol/openid-connect/token")
                                                        .header("Content-Type", "application/x-www-form-urlencoded")
                                                        .POST(
                                                                HttpRequest.BodyPublishers.ofString(
                                                                        "grant_type=password&client_id=admin-cli&username=admin&password=admin"))))
                                .path("access_token")
                                .asString(),
                        token -> !token.isEmpty());
    }

    void createUser(String name) throws IOException, InterruptedException {
        send(request(USERS)
                .header("Authorization", "Bearer " + logIn())
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(Map.of("username", name)))));
    }

    /** Returns the name and the ID of each user. A search is not cached. */
    List<String> users() throws IOException, InterruptedException {
        return JSON.readTree(send(request(USERS).header("Authorization", "Bearer " + logIn())))
                .valueStream()
                .map(user ->
                        user.path("username").asString() + " " + user.path("id").asString())
                .toList();
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(Duration.ofMinutes(1));
    }

    private static String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = Http.CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() >= 300) {
            throw new IOException("Keycloak responded with " + response.statusCode() + ": " + response.body());
        }
        return response.body();
    }

    void stop() {
        if (process != null) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
        }
    }

    @Override
    public void close() {
        stop();
    }
}
