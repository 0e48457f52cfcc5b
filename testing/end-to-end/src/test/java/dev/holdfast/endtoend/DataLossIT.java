package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

/** Manual changes that undermine the failover guarantee: either no write is lost, or the report says so. */
@Tag("system")
@ExtendWith(DefaultQuickstart.class)
class DataLossIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final List<String> NODES = List.of("db-1", "db-2", "db-3");

    private final RunningQuickstart quickstart;
    private final DatabaseControl database;
    private final Installation installation;

    DataLossIT(RunningQuickstart quickstart) {
        this.quickstart = quickstart;
        this.database = quickstart.databaseControl();
        this.installation = new Installation(
                quickstart.gateway(),
                quickstart.control(),
                quickstart.database().gateway(),
                quickstart.secret("database"));
    }

    @BeforeEach
    void awaitHealthyCluster() throws Exception {
        installation.awaitHealthy();
        database.acknowledgeFailovers();
        // The rollback in an earlier test remains a risk until a synchronous standby has flushed all WAL.
        await().until(() -> database.primary().path("durabilityRisks").isEmpty());
    }

    @Test
    void reportsUnknownLossAndThenMeasuresItWhenCommitsDoNotWait() throws Exception {
        String formerPrimary = database.primaryNode();
        execute("CREATE TABLE public.weakened (id int)");
        execute("ALTER DATABASE postgres SET synchronous_commit = local");
        await().until(() -> !database.primary().path("durabilityRisks").isEmpty());
        assertThat(journal("DRIFT_DETECTED")).contains("synchronous_commit is local for database postgres");

        quickstart.databaseNode(formerPrimary).freezeWalSenders();
        execute("INSERT INTO public.weakened SELECT generate_series(1, 100)");
        quickstart.databaseNode(formerPrimary).crash();
        database.awaitPrimaryReplaced(formerPrimary, TIMEOUT);
        installation.awaitHealthy();

        assertThat(installation.query("SELECT count(*) FROM public.weakened")).isEqualTo("0");
        assertThat(journal("FAILOVER_PROMOTING")).contains("unknown, because durability was weakened");
        JsonNode report = database.latestReport();
        assertThat(report.path("dataLoss").path(0).path("transactions").asLong())
                .isPositive();

        try (Connection _ = installation.connect()) {
            execute("ALTER DATABASE postgres RESET synchronous_commit");
            await().until(() -> journal("DRIFT_DETECTED").contains("still use that value"));
        }
        execute("""
                SELECT pg_terminate_backend(pid) FROM pg_stat_activity
                WHERE backend_type = 'client backend' AND pid <> pg_backend_pid() AND application_name <> 'holdfast-agent'""");

        await().until(() -> database.primary().path("durabilityRisks").isEmpty());
        assertThat(journal("DURABILITY_RESTORED")).contains("has flushed all WAL");
    }

    @Test
    void replacesAPrimaryWhoseDataDirectoryWasRolledBack() throws Exception {
        String formerPrimary = database.primaryNode();
        Path data = quickstart.databaseNode(formerPrimary).data();
        Shell shell = snapshotAndInsertRows(data);
        long drifts = rollbacksInJournal();

        List<String> standbys =
                NODES.stream().filter(node -> !node.equals(formerPrimary)).toList();
        // The pause makes the controller try to restart the primary, where it could otherwise just replace it.
        quickstart.control().post(DatabaseControl.CLUSTER + "/failover/pause", "{\"reason\": \"test\"}");
        for (String node : List.of(standbys.getFirst(), standbys.getLast(), formerPrimary)) {
            quickstart.stopProcess(node);
        }
        await().until(() -> !Files.exists(data.resolve("postmaster.pid")));
        shell.run("rm -r \"$DATA\" && mv \"$SNAPSHOT\" \"$DATA\"");
        for (String node : List.of(formerPrimary, standbys.getFirst(), standbys.getLast())) {
            quickstart.startProcess(node);
        }

        await().until(() -> rollbacksInJournal() > drifts);
        quickstart.control().post(DatabaseControl.CLUSTER + "/failover/resume");

        installation.awaitHealthy();
        assertThat(database.primaryNode()).isNotEqualTo(formerPrimary);
        awaitRowsOnEveryNode();
    }

    @Test
    void keepsAcknowledgedRowsWhenAPrimaryIsRolledBackUnderRunningAgents() throws Exception {
        String formerPrimary = database.primaryNode();
        DatabaseNode primary = quickstart.databaseNode(formerPrimary);
        Shell shell = snapshotAndInsertRows(primary.data());
        List<DatabaseNode> standbys = NODES.stream()
                .filter(node -> !node.equals(formerPrimary))
                .map(quickstart::databaseNode)
                .toList();
        List<DatabaseNode> nodes = List.of(standbys.getFirst(), standbys.getLast(), primary);
        long drifts = rollbacksInJournal();

        quickstart.control().post(DatabaseControl.CLUSTER + "/failover/pause", "{\"reason\": \"test\"}");
        for (DatabaseNode node : nodes) {
            signalAgent("STOP", node);
        }
        for (DatabaseNode node : nodes) {
            new DatabaseNode(Optional::empty, node.data()).crash();
        }
        shell.run("rm -r \"$DATA\" && mv \"$SNAPSHOT\" \"$DATA\"");
        signalAgent("CONT", primary);
        await().during(Duration.ofSeconds(15))
                .until(() -> primary.postmasterPid().isEmpty());
        for (DatabaseNode node : standbys) {
            signalAgent("CONT", node);
        }

        await().until(() -> rollbacksInJournal() > drifts);
        assertThat(quickstart
                        .control()
                        .get(DatabaseControl.CLUSTER + "/readiness")
                        .path("dataLoss")
                        .asString())
                .isEqualTo("UNKNOWN");
        quickstart.control().post(DatabaseControl.CLUSTER + "/failover/resume");
        installation.awaitHealthy();
        assertThat(database.primaryNode()).isNotEqualTo(formerPrimary);
        awaitRowsOnEveryNode();
    }

    private static void signalAgent(String signal, DatabaseNode node) throws Exception {
        RunningQuickstart.signal(signal, node.agent().get().orElseThrow());
    }

    private long rollbacksInJournal() throws Exception {
        return Pattern.compile("rolled back")
                .matcher(journal("DRIFT_DETECTED"))
                .results()
                .count();
    }

    /** Copies the primary's data, and then inserts 100 rows. The shell has the variables DATA and SNAPSHOT. */
    private Shell snapshotAndInsertRows(Path data) throws Exception {
        Path snapshot = data.resolveSibling("snapshot");
        Shell shell = new Shell(Map.of("DATA", data.toString(), "SNAPSHOT", snapshot.toString()));
        execute("DROP TABLE IF EXISTS public.rolled_back; CREATE TABLE public.rolled_back (id int)");
        execute("CHECKPOINT");
        // Status 1 means that a file changed while it was read, which is expected of a running server.
        shell.run("mkdir -m 700 \"$SNAPSHOT\"; { tar -C \"$DATA\" --exclude postmaster.pid -c . || [ $? = 1 ]; }"
                + " | tar -C \"$SNAPSHOT\" -x");
        execute("SET synchronous_commit = remote_apply; INSERT INTO public.rolled_back SELECT generate_series(1, 100)");
        awaitRowsOnEveryNode();
        return shell;
    }

    private void awaitRowsOnEveryNode() {
        for (WriteTraffic.Server server : quickstart.database().servers().values()) {
            Installation direct = new Installation(
                    installation.gateway(), installation.control(), server.address(), installation.password());
            await().ignoreExceptions()
                    .until(() -> direct.query("SELECT count(*) FROM public.rolled_back")
                            .equals("100"));
        }
    }

    private String journal(String type) throws IOException, InterruptedException {
        return quickstart.control().eventsAfter(0, type).toString();
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = installation.connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(250));
    }
}
