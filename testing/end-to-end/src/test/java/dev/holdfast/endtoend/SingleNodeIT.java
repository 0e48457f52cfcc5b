package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.platform.postgres.InMemoryTempDirFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** Takes a PostgreSQL cluster from one empty node to three, through a restart and hibernation. */
@Tag("system")
class SingleNodeIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final List<String> NODES = List.of("db-1", "db-2", "db-3");

    @Test
    void restartsGrowsAndHibernates(@TempDir(factory = InMemoryTempDirFactory.class) Path directory) throws Exception {
        try (RunningQuickstart quickstart =
                RunningQuickstart.start(directory.resolve("data"), RunningQuickstart.freePorts())) {
            quickstart.stopProcess("ledger");
            ControlApi control = quickstart.control();
            Installation database = new Installation(
                    quickstart.gateway(), control, quickstart.database().gateway(), quickstart.secret("database"));
            ObjectNode three = (ObjectNode) control.get(DatabaseControl.CLUSTER).path("spec");
            // The new cluster has no stored secret that a masked one could stand for.
            three.remove(List.of("backup", "roles", "databases"));
            ObjectNode one = three.deepCopy();
            one.putArray("nodes").add(three.at("/nodes/0"));
            one.putObject("failover").put("onStandbyLoss", "DEGRADE");
            control.deleteConfirmed(DatabaseControl.CLUSTER);
            for (String node : NODES) {
                quickstart.stopProcess(node);
                Files.move(quickstart.data().resolve(node).resolve("data"), directory.resolve(node + "-data"));
                Files.move(quickstart.data().resolve(node).resolve("agent"), directory.resolve(node + "-agent"));
            }

            quickstart.startProcess("db-1");
            control.put(DatabaseControl.CLUSTER, one.toString());
            createTable(database, "created");

            control.awaitSuccess(
                    control.post(DatabaseControl.CLUSTER + "/rolling-restart", "{\"primary\": \"IN_PLACE\"}"), TIMEOUT);
            quickstart.stopProcess("db-1");
            quickstart.startProcess("db-1");
            createTable(database, "restarted");

            control.put(DatabaseControl.CLUSTER, three.toString());
            createTable(database, "before_the_standbys_start");
            quickstart.startProcess("db-2");
            quickstart.startProcess("db-3");
            database.awaitHealthy();

            control.put(
                    DatabaseControl.CLUSTER,
                    three.deepCopy().put("hibernated", true).toString());
            for (String node : NODES.reversed()) {
                quickstart.stopProcess(node);
            }
            await().atMost(TIMEOUT)
                    .until(() ->
                            control.nodeStatus("db-1").path("health").asString().equals("UNHEALTHY"));
            control.put(DatabaseControl.CLUSTER, three.toString());
            for (String node : NODES) {
                quickstart.startProcess(node);
            }
            createTable(database, "resumed");
            database.awaitHealthy();

            assertThat(database.query("SELECT count(*) FROM pg_tables WHERE schemaname = 'public'"))
                    .isEqualTo("4");
        }
    }

    private static void createTable(Installation database, String name) {
        await("the database commits " + name)
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .untilAsserted(() -> {
                    try (Connection connection = database.connect();
                            Statement statement = connection.createStatement()) {
                        statement.execute("CREATE TABLE IF NOT EXISTS public." + name + " ()");
                    }
                });
    }
}
