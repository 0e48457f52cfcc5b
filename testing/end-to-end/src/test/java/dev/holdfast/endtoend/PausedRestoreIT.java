package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.quickstart.database.DatabaseNodes;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Takes, verifies, inspects and restores a snapshot of the quickstart's database with the command line. */
@Tag("system")
@ExtendWith(DefaultQuickstart.class)
class PausedRestoreIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String COUNT = "SELECT count(*) FROM public.inspected";

    private final RunningQuickstart quickstart;
    private final DatabaseControl database;
    private final HoldfastCommand holdfast;

    PausedRestoreIT(RunningQuickstart quickstart) {
        this.quickstart = quickstart;
        this.database = quickstart.databaseControl();
        this.holdfast = new HoldfastCommand(quickstart);
    }

    @Test
    void installsInspectedCopyAfterCrashesAndFailovers() throws Exception {
        String cluster = "postgresql://127.0.0.1:" + quickstart.ports().databaseReadWrite() + "/postgres";
        database.awaitHealthy(TIMEOUT);
        database.acknowledgeFailovers();
        sql(cluster, "CREATE TABLE public.inspected AS SELECT generate_series(1, 100) AS id");
        holdfast.run("snapshot db inspected --wait");
        sql(cluster, "DELETE FROM public.inspected");
        assertThat(holdfast.run("get snapshots --cluster db")).contains("inspected");
        assertThat(holdfast.run("get backups --cluster db")).contains("Recovery windows:");
        holdfast.run("verify db --snapshot inspected --wait");

        JsonNode discarded = pause("--snapshot inspected");
        String uri = discarded.at("/preview/uri").asString();
        assertThat(sql(uri, COUNT)).isEqualTo("100");
        assertThatThrownBy(() -> sql(uri, "DELETE FROM public.inspected")).hasMessageContaining("read-only");
        holdfast.run("discard " + discarded.at("/operation/id").asString() + " --wait");
        assertThatThrownBy(() -> sql(uri, COUNT)).hasMessageContaining("refused");
        assertThat(quickstart.data().resolve(discarded.at("/preview/node").asString() + "/data.restore"))
                .doesNotExist();

        JsonNode restore = pause("--snapshot inspected");
        String id = restore.at("/operation/id").asString();
        killAndAwaitRestart(restore.at("/preview/node").asString());
        // The default quickstart runs the control services in one process.
        killAndAwaitRestart("control-plane");
        database.awaitHealthy(TIMEOUT);
        String primary = database.primaryNode();
        quickstart.databaseNode(primary).killPostmaster();
        database.awaitPrimaryReplaced(primary, TIMEOUT);
        database.awaitHealthy(TIMEOUT);
        holdfast.run("switchover db --wait");
        database.awaitHealthy(TIMEOUT);
        JsonNode waiting = await().atMost(TIMEOUT)
                .until(() -> quickstart.control().get("/api/v1/restores/" + id), view -> view.hasNonNull("preview"));
        assertThat(sql(waiting.at("/preview/uri").asString(), COUNT)).isEqualTo("100");
        assertThat(sql(cluster, COUNT)).isEqualTo("0");

        sql(cluster, "INSERT INTO public.inspected VALUES (0)");
        Instant beforeCutover = Instant.now();
        sql(cluster, "INSERT INTO public.inspected VALUES (-1)");

        holdfast.run("approve " + id, "", 3);
        holdfast.run("approve " + id + " --confirm db --wait");

        database.awaitHealthy(TIMEOUT);
        assertThat(sql(cluster, COUNT)).isEqualTo("100");
        JsonNode undo = pause("--time " + beforeCutover);
        assertThat(sql(undo.at("/preview/uri").asString(), COUNT))
                .as("the writes after the failovers are still recoverable")
                .isEqualTo("1");
        holdfast.run("discard " + undo.at("/operation/id").asString() + " --wait");
        holdfast.run("verify db --wait");
        holdfast.run("snapshot db inspected --delete --wait");
        assertThat(holdfast.run("get snapshots --cluster db")).doesNotContain("inspected");
    }

    private JsonNode pause(String target) throws Exception {
        return JsonMapper.shared()
                .readTree(holdfast.run("restore db " + target + " --pause-before-cutover --wait -o json"));
    }

    private void killAndAwaitRestart(String process) throws Exception {
        long pid = quickstart.pid(process).orElseThrow();
        quickstart.kill(process);
        quickstart.awaitRestarted(process, pid);
    }

    private String sql(String uri, String sql) throws SQLException {
        try (Connection connection =
                        DriverManager.getConnection("jdbc:" + uri, DatabaseNodes.USER, quickstart.secret("database"));
                Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return "";
            }
            ResultSet result = statement.getResultSet();
            return result.next() ? result.getString(1) : "";
        }
    }
}
