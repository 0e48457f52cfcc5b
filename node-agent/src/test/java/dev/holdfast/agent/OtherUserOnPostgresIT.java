package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agent.lease.PrimaryLease;
import dev.holdfast.agent.postgres.process.PostgresProcessLister;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.model.replication.SyncQuorum;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests agents that run as root with servers that run as another user, as on Debian and in containers. */
@Tag("system")
class OtherUserOnPostgresIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final String RUN_AS = "holdfast.agent.postgres.run-as";

    /** Created by the Debian packages. */
    private static final String USER = "postgres";

    /** The capabilities of root in a container, which exclude inspecting other users' processes. */
    private static final String CAPABILITIES = "-all,+chown,+dac_override,+fowner,+kill,+setgid,+setuid";

    @TempDir
    private Path directory;

    private Path binDir;

    @BeforeEach
    void prepare() throws IOException {
        binDir = TestPostgresBinaries.installedOrSkip();
        TestPostgresBinaries.requireRoot();
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @ParameterizedTest
    @MethodSource("dev.holdfast.agent.FailoverOnPostgresIT#binDirs")
    void dataBelongsToConfiguredUserOrDirectoryOwner(Path binDirUnderTest) throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, binDirUnderTest).with(RUN_AS, USER);
                AgentUnderTest b = new AgentUnderTest("db-2", directory, binDirUnderTest)) {
            Files.setOwner(a.directory, users().lookupPrincipalByName("nobody"));
            Files.setOwner(b.directory, users().lookupPrincipalByName(USER));
            a.start();
            b.start();
            a.execute(1, 1, new CommandAction.Create());
            b.execute(1, 1, a.followAction());
            b.execute(2, 2, new CommandAction.Detach());
            b.execute(2, 3, new CommandAction.Promote(SyncQuorum.NONE));
            a.sql("CREATE TABLE orders (id int)");

            assertThat(a.execute(2, 4, b.followAction()).retainedDirectory()).isPresent();

            for (AgentUnderTest agent : List.of(a, b)) {
                assertThat(Files.getOwner(agent.data())).hasToString(USER);
                assertThat(Files.getOwner(Path.of("/proc/" + agent.postmaster())))
                        .hasToString(USER);
            }
        }
    }

    /** Debian creates such a key for every server, readable by the group ssl-cert. */
    @Test
    void startsDebianClusterWithGroupReadableKey() throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, binDir)) {
            Path configuration = createDebianCluster(a);
            Path settings = configuration.resolve("postgresql.conf");
            Path certificate = directory.resolve("certificate");
            Path key = directory.resolve("key");
            run("openssl req -x509 -nodes -subj /CN=db-1 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -out "
                    + certificate + " -keyout " + key);
            Files.setAttribute(key, "posix:group", users().lookupPrincipalByGroupName("ssl-cert"));
            Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r-----"));
            Files.writeString(
                    settings,
                    "ssl = on\nssl_cert_file = '" + certificate + "'\nssl_key_file = '" + key + "'\n",
                    StandardOpenOption.APPEND);
            a.with("holdfast.agent.postgres.configuration-directory", configuration.toString())
                    .start();

            a.execute(1, 1, new CommandAction.Resume());

            assertThat(a.sql("SHOW ssl")).isEqualTo("on");
            // Debian's tools read this file for any user who looks up the server.
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(settings)))
                    .isEqualTo("rw-r--r--");
            assertThat(Files.getOwner(settings)).hasToString(USER);
        }
    }

    @Test
    void findsOtherUsersServerAndOrphansInContainer() throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, binDir)
                        .with(RUN_AS, USER)
                        .start();
                AgentUnderTest b = new AgentUnderTest("db-2", directory, binDir)
                        .with(RUN_AS, USER)
                        .start()) {
            a.execute(1, 1, new CommandAction.Create());
            b.execute(1, 1, new CommandAction.Create());
            assertThat(PostgresProcessLister.list(a.data())).contains(a.postmaster());
            awaitAllVisibleInContainer(a);

            expireLease(a);

            assertThat(PostgresProcessLister.list(a.data())).isEmpty();
            assertThat(b.sql("SELECT 'serves'")).isEqualTo("serves");

            a.execute(1, 2, new CommandAction.Resume());
            try (Connection connection = a.connect();
                    Statement statement = connection.createStatement();
                    ResultSet session = statement.executeQuery("SELECT pg_backend_pid()")) {
                session.next();
                long frozen = session.getLong(1);
                AgentUnderTest.signal("STOP", Long.toString(frozen));
                a.signal("KILL");
                Awaitility.await()
                        .atMost(TIMEOUT)
                        .until(() -> PostgresProcessLister.list(a.data()).equals(List.of(frozen)));
                awaitAllVisibleInContainer(a);

                expireLease(a);

                assertThat(PostgresProcessLister.list(a.data())).isEmpty();
            }
        }
    }

    /** Polls, because the server's processes change. */
    private static void awaitAllVisibleInContainer(AgentUnderTest agent) {
        String listCommand = Path.of(System.getProperty("java.home"), "bin", "java") + " -cp "
                + System.getProperty("java.class.path") + " " + PostgresProcessLister.class.getName() + " "
                + agent.data();
        Awaitility.await()
                .atMost(TIMEOUT)
                .until(() -> runInContainer(listCommand)
                        .equals(PostgresProcessLister.list(agent.data()).toString()));
    }

    /** Runs the watchdog with an expired lease, and returns when it has killed all server processes. */
    private void expireLease(AgentUnderTest agent) throws Exception {
        Path lease = Files.writeString(directory.resolve("lease"), "boot 0\n");
        Path watchdog = Path.of(Objects.requireNonNull(PrimaryLease.class.getResource("lease-watchdog.sh"))
                .toURI());
        runInContainer("sh " + watchdog + " " + lease + " " + agent.data());
    }

    /** Creates the cluster and returns its configuration directory. */
    private Path createDebianCluster(AgentUnderTest agent) throws Exception {
        String version = binDir.getName(binDir.getNameCount() - 2).toString();
        Path password = Files.writeString(directory.resolve("password"), AgentUnderTest.PASSWORD);
        run(
                "pg_createcluster --datadir " + agent.data() + " --port " + agent.port + " --socketdir " + directory
                        + " --logfile " + directory.resolve("log") + " --locale C --no-status " + version
                        + " main -- -U "
                        + AgentUnderTest.USER + " --pwfile " + password,
                Map.of("PG_CLUSTER_CONF_ROOT", directory.toString()));
        return directory.resolve(version).resolve("main");
    }

    private static UserPrincipalLookupService users() {
        return Path.of("/").getFileSystem().getUserPrincipalLookupService();
    }

    private static String runInContainer(String command) throws IOException, InterruptedException {
        return run("setpriv --bounding-set=" + CAPABILITIES + " " + command);
    }

    private static String run(String command) throws IOException, InterruptedException {
        return run(command, Map.of());
    }

    /**
     * Runs a command and returns its output.
     *
     * @param command split at spaces, so no argument may contain one
     */
    private static String run(String command, Map<String, String> environment)
            throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(command.split(" ", -1)).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().putAll(environment);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output.strip();
    }
}
