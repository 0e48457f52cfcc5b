package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

/** Clusters that have lost redundancy: readiness says so, and an operator can restore writes. */
@Tag("system")
@ExtendWith(DefaultQuickstart.class)
class ReadinessIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final List<String> NODES = List.of("db-1", "db-2", "db-3");

    private final RunningQuickstart quickstart;
    private final DatabaseControl database;
    private final Installation installation;

    ReadinessIT(RunningQuickstart quickstart) {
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
        // A new quickstart is still restarting its standbys for archive_mode.
        await().until(() -> quickstart
                .control()
                .get(DatabaseControl.CLUSTER + "/parameters")
                .at("/rollout/stage")
                .asString()
                .equals("DONE"));
    }

    private List<String> standbys() throws Exception {
        String primary = database.primaryNode();
        return NODES.stream().filter(node -> !node.equals(primary)).toList();
    }

    private JsonNode readiness() throws IOException, InterruptedException {
        return quickstart.control().get(DatabaseControl.CLUSTER + "/readiness");
    }

    private void awaitReady() {
        await().untilAsserted(() -> assertThat(readiness().path("conditions")).isEmpty());
    }

    private void awaitCondition(String type) {
        await().untilAsserted(() ->
                assertThat(readiness().path("conditions").toString()).contains(type));
    }

    private void declare(String patch) throws IOException, InterruptedException {
        quickstart.control().patch(DatabaseControl.CLUSTER, patch);
    }

    private void awaitWrite() {
        await().ignoreExceptions()
                .until(() -> installation.query("SELECT pg_logical_emit_message(true, 'test', '')") != null);
    }

    @Test
    void journalsLostRedundancyAndRestoresWritesOnRequest() throws Exception {
        awaitReady();
        List<String> standbys = standbys();
        quickstart.stopProcess(standbys.getFirst());
        awaitCondition("NO_STANDBY_AFTER_FAILOVER");
        await().until(() -> journal("READINESS_CHANGED").contains("NO_STANDBY_AFTER_FAILOVER"));

        quickstart.stopProcess(standbys.getLast());
        awaitCondition("TOO_FEW_STANDBYS");
        quickstart.control().post(DatabaseControl.CLUSTER + "/failover/degrade", "{\"reason\": \"both are gone\"}");
        awaitWrite();
        assertThat(journal("DURABILITY_DEGRADED")).contains("both are gone");
        assertThat(readiness().path("dataLoss").asString()).isEqualTo("UNKNOWN");

        for (String standby : standbys) {
            quickstart.startProcess(standby);
        }
        awaitReady();
        assertThat(readiness().path("dataLoss").asString()).isEqualTo("NONE");
    }

    @Test
    void stopsRolloutOfMisspelledSessionLibraryAtTheFirstStandby() throws Exception {
        awaitReady();
        declare("{\"parameters\": {\"session_preload_libraries\": \"auto_explian\"}}");
        awaitCondition("PARAMETERS_REJECTED");

        JsonNode status = quickstart.control().get(DatabaseControl.CLUSTER + "/parameters");
        assertThat(status.path("rollout").path("stage").asString()).isEqualTo("STOPPED");
        assertThat(status.path("rollout").path("detail").asString())
                .startsWith(standbys().getFirst());
        for (WriteTraffic.Server server : quickstart.database().servers().values()) {
            assertThat(at(server.address()).query("SHOW session_preload_libraries"))
                    .isEmpty();
        }

        declare("{\"parameters\": {\"session_preload_libraries\": null}}");
        awaitReady();
    }

    @Test
    void failsOverAndDegradesBesideDelayedStandby() throws Exception {
        String formerPrimary = database.primaryNode();
        String delayed = standbys().getLast();
        Installation direct =
                at(Objects.requireNonNull(quickstart.database().servers().get(delayed))
                        .address());
        setApplyDelay(direct, "1h");
        awaitCondition("STANDBY_DELAYED");
        awaitCondition("NO_STANDBY_AFTER_FAILOVER");
        await().until(() ->
                database.primary().path("guaranteed").path("standbys").size() == 1);

        declare("{\"failover\": {\"onStandbyLoss\": \"DEGRADE\"}}");
        JsonNode readiness = readiness();
        assertThat(readiness.path("status").asString()).as("%s", readiness).isEqualTo("AT_RISK");
        awaitWrite();
        quickstart.stopProcess(formerPrimary);
        database.awaitPrimaryReplaced(formerPrimary, TIMEOUT);
        awaitWrite();
        assertThat(database.primaryNode()).isNotEqualTo(delayed);
        assertThat(journal("DURABILITY_DEGRADED")).contains("onStandbyLoss is DEGRADE");

        declare("{\"failover\": {\"onStandbyLoss\": \"WAIT\"}}");
        setApplyDelay(direct, "0");
        quickstart.startProcess(formerPrimary);
        awaitReady();
    }

    private static void setApplyDelay(Installation node, String delay) throws SQLException {
        try (Connection connection = node.connect();
                Statement statement = connection.createStatement()) {
            statement.execute("ALTER SYSTEM SET recovery_min_apply_delay = '" + delay + "'");
            statement.execute("SELECT pg_reload_conf()");
        }
    }

    private Installation at(InetSocketAddress address) {
        return new Installation(installation.gateway(), installation.control(), address, installation.password());
    }

    @Test
    void cancelsQueriesThroughReadOnlyPort() throws Exception {
        Installation readOnly =
                at(new InetSocketAddress(InetAddress.getLoopbackAddress(), quickstart.databaseReadOnlyPort()));
        Set<String> ports = new HashSet<>();
        await().until(() -> {
            ports.add(readOnly.query("SHOW port"));
            return ports.size() == 2;
        });
        for (int i = 0; i < 30; i++) {
            try (Connection connection = readOnly.connect();
                    Statement statement = connection.createStatement()) {
                statement.setQueryTimeout(1);
                assertThatThrownBy(() -> statement.execute("SELECT pg_sleep(5)"))
                        .isInstanceOfSatisfying(
                                SQLException.class,
                                e -> assertThat(e.getSQLState()).isEqualTo("57014"));
            }
        }
    }

    private String journal(String type) throws IOException, InterruptedException {
        return quickstart.control().eventsAfter(0, type).toString();
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(250));
    }
}
