package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agent.lease.PrimaryLease;
import dev.holdfast.agent.postgres.ProcessesOfServer;
import dev.holdfast.api.agent.OrderAction;
import dev.holdfast.model.replication.Synchronous;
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

/** Agents that are root, and servers that run as somebody else: as Debian has them, and in containers. */
@Tag("system")
class OtherUserOnPostgresIT {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final String RUN_AS = "holdfast.agent.postgres.run-as";

    /** Debian's packages make it. */
    private static final String USER = "postgres";

    /** In a container root has these, and not the one to look into other users' processes. */
    private static final String RIGHTS = "-all,+chown,+dac_override,+fowner,+kill,+setgid,+setuid";

    @TempDir
    private Path folder;

    private Path programs;

    @BeforeEach
    void prepare() throws IOException {
        programs = PostgresForAgents.installedOrSkip();
        PostgresForAgents.requireRoot();
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @ParameterizedTest
    @MethodSource("dev.holdfast.agent.FailoverOnPostgresIT#programs")
    void whatIsMadeClonedAndRewoundIsTheUsersThatIsSetOrThatOwnsTheFolder(Path each) throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, each).with(RUN_AS, USER);
                AgentUnderTest b = new AgentUnderTest("db-2", folder, each)) {
            Files.setOwner(a.folder, users().lookupPrincipalByName("nobody"));
            Files.setOwner(b.folder, users().lookupPrincipalByName(USER));
            a.start();
            b.start();
            a.obey(1, 1, new OrderAction.Create());
            b.obey(1, 1, a.followed());
            b.obey(2, 2, new OrderAction.Detach());
            b.obey(2, 3, new OrderAction.Promote(Synchronous.NONE));
            a.sql("CREATE TABLE orders (id int)");

            assertThat(a.obey(2, 4, b.followed()).keptDirectory()).isPresent();

            for (AgentUnderTest agent : List.of(a, b)) {
                assertThat(Files.getOwner(agent.data())).hasToString(USER);
                assertThat(Files.getOwner(Path.of("/proc/" + agent.postmaster())))
                        .hasToString(USER);
            }
        }
    }

    /** Such as the one that Debian makes for every server, and lets the group ssl-cert read. */
    @Test
    void aClusterOfDebiansStartsWithAKeyThatOnlyAGroupOfItsUserMayRead() throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, programs)) {
            Path configuration = makeDebiansCluster(a);
            Path settings = configuration.resolve("postgresql.conf");
            Path certificate = folder.resolve("certificate");
            Path key = folder.resolve("key");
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

            a.obey(1, 1, new OrderAction.Resume());

            assertThat(a.sql("SHOW ssl")).isEqualTo("on");
            // Debian's programs read it for whoever looks for the server.
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(settings)))
                    .isEqualTo("rw-r--r--");
            assertThat(Files.getOwner(settings)).hasToString(USER);
        }
    }

    @Test
    void inAContainerRootFindsTheServerOfAnotherUserAndWhatHasOutlivedIt() throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, programs)
                        .with(RUN_AS, USER)
                        .start();
                AgentUnderTest b = new AgentUnderTest("db-2", folder, programs)
                        .with(RUN_AS, USER)
                        .start()) {
            a.obey(1, 1, new OrderAction.Create());
            b.obey(1, 1, new OrderAction.Create());
            assertThat(ProcessesOfServer.in(a.data())).contains(a.postmaster());
            awaitAllSeen(a);

            endLease(a);

            assertThat(ProcessesOfServer.in(a.data())).isEmpty();
            assertThat(b.sql("SELECT 'serves'")).isEqualTo("serves");

            a.obey(1, 2, new OrderAction.Resume());
            try (Connection connection = a.connect();
                    Statement statement = connection.createStatement();
                    ResultSet session = statement.executeQuery("SELECT pg_backend_pid()")) {
                session.next();
                long frozen = session.getLong(1);
                AgentUnderTest.signal("STOP", Long.toString(frozen));
                a.signal("KILL");
                Awaitility.await()
                        .atMost(PATIENCE)
                        .until(() -> ProcessesOfServer.in(a.data()).equals(List.of(frozen)));
                awaitAllSeen(a);

                endLease(a);

                assertThat(ProcessesOfServer.in(a.data())).isEmpty();
            }
        }
    }

    /** Its processes come and go. */
    private static void awaitAllSeen(AgentUnderTest agent) {
        String look = Path.of(System.getProperty("java.home"), "bin", "java") + " -cp "
                + System.getProperty("java.class.path") + " " + ProcessesOfServer.class.getName() + " " + agent.data();
        Awaitility.await()
                .atMost(PATIENCE)
                .until(() -> runInContainer(look)
                        .equals(ProcessesOfServer.in(agent.data()).toString()));
    }

    /** Returns when the lease's watchdog has nothing left to end. */
    private void endLease(AgentUnderTest agent) throws Exception {
        Path lease = Files.writeString(folder.resolve("lease"), "boot 0\n");
        Path watchdog = Path.of(Objects.requireNonNull(PrimaryLease.class.getResource("lease-watchdog.sh"))
                .toURI());
        runInContainer("sh " + watchdog + " " + lease + " " + agent.data());
    }

    /** Returns where its configuration is. */
    private Path makeDebiansCluster(AgentUnderTest agent) throws Exception {
        String version = programs.getName(programs.getNameCount() - 2).toString();
        Path password = Files.writeString(folder.resolve("password"), AgentUnderTest.PASSWORD);
        run(
                "pg_createcluster --datadir " + agent.data() + " --port " + agent.port + " --socketdir " + folder
                        + " --logfile " + folder.resolve("log") + " --locale C --no-status " + version + " main -- -U "
                        + AgentUnderTest.USER + " --pwfile " + password,
                Map.of("PG_CLUSTER_CONF_ROOT", folder.toString()));
        return folder.resolve(version).resolve("main");
    }

    private static UserPrincipalLookupService users() {
        return Path.of("/").getFileSystem().getUserPrincipalLookupService();
    }

    private static String runInContainer(String command) throws IOException, InterruptedException {
        return run("setpriv --bounding-set=" + RIGHTS + " " + command);
    }

    private static String run(String command) throws IOException, InterruptedException {
        return run(command, Map.of());
    }

    /** @param command without any word that has spaces */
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
