package dev.holdfast.testing;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A real PgBouncer in transaction mode. The database {@code app}, and any other name, leads to one server. */
public final class PgBouncer implements AutoCloseable {

    public static final String ADMIN = "admin";
    public static final String ADMIN_PASSWORD = "SECRET-pooler";

    /** A user of the admin console who may only run SHOW. It has the same password. */
    public static final String VIEWER = "viewer";

    private final String host;
    private final int port;
    private final Path directory;
    private final Process process;

    /**
     * Starts PgBouncer. Clients log in as {@link #ADMIN}.
     *
     * @param server the server's connection string, including its user
     * @param certificate enables TLS for clients
     */
    public PgBouncer(String host, int port, String server, Optional<TestCertificate> certificate) throws IOException {
        List<String> command = new ArrayList<>(List.of(program().toString(), "pgbouncer.ini"));
        if ("root".equals(System.getProperty("user.name"))) {
            command.addAll(1, List.of("-u", "nobody"));
        }
        this.host = host;
        this.port = port;
        directory = Files.createTempDirectory("pgbouncer");
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        String tls = "";
        if (certificate.isPresent()) {
            Files.writeString(directory.resolve("tls.crt"), certificate.get().certificate());
            Files.writeString(directory.resolve("tls.key"), certificate.get().privateKey());
            tls = "client_tls_sslmode = require\nclient_tls_cert_file = tls.crt\nclient_tls_key_file = tls.key";
        }
        Files.writeString(
                directory.resolve("users"),
                "\"%1$s\" \"%3$s\"\n\"%2$s\" \"%3$s\"\n".formatted(ADMIN, VIEWER, ADMIN_PASSWORD));
        Files.writeString(
                directory.resolve("pgbouncer.ini"), """
                [databases]
                app = %s dbname=postgres
                * = %s
                [pgbouncer]
                listen_addr = %s
                listen_port = %d
                unix_socket_dir =
                auth_type = scram-sha-256
                auth_file = users
                admin_users = %s
                stats_users = %s
                pool_mode = transaction
                %s
                """.formatted(server, server, host, port, ADMIN, VIEWER, tls));
        process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        await("PgBouncer is ready")
                .atMost(Duration.ofMinutes(1))
                .until(() -> log().contains("process up") || !process.isAlive());
        if (!process.isAlive()) {
            throw new IOException("PgBouncer did not start: " + log());
        }
    }

    /** Returns the program. Skips the test if it or a client is missing, or fails it if {@code CI} is set. */
    public static Path program() {
        return OptionalTools.require(
                Stream.concat(OptionalTools.onPath("pgbouncer"), Stream.of(Path.of("/usr/sbin/pgbouncer")))
                        .filter(Files::isExecutable)
                        .filter(_ -> OptionalTools.onPath("pgbench").findAny().isPresent())
                        .findFirst(),
                "PgBouncer and pgbench; run apt-get install pgbouncer postgresql");
    }

    public String address() {
        return host + ":" + port;
    }

    /** Prepares a libpq client, such as psql or pgbench, that connects to this PgBouncer. */
    public ProcessBuilder client(String... command) {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment()
                .putAll(Map.of(
                        "PGHOST", host, "PGPORT", String.valueOf(port), "PGUSER", ADMIN, "PGPASSWORD", ADMIN_PASSWORD));
        return builder;
    }

    /** Runs a statement with psql, and returns its output or error. */
    public String execute(String database, String sql) throws IOException {
        try (InputStream output = client("psql", "-XAtc", sql, database).start().getInputStream()) {
            return new String(output.readAllBytes(), StandardCharsets.UTF_8).strip();
        }
    }

    /** Returns whether {@code app} is paused. */
    public boolean isPaused() throws IOException {
        // The last columns are "paused" and "disabled".
        return execute("pgbouncer", "SHOW DATABASES")
                .lines()
                .filter(row -> row.startsWith("app|"))
                .findFirst()
                .orElseThrow()
                .endsWith("|1|0");
    }

    public String log() throws IOException {
        return Files.readString(directory.resolve("log"));
    }

    @Override
    public void close() throws IOException {
        process.destroyForcibly().onExit().join();
        if (Files.notExists(directory)) {
            return;
        }
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(directory);
    }
}
