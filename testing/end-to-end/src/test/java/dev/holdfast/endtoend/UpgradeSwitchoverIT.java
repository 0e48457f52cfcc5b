package dev.holdfast.endtoend;

import static dev.holdfast.endtoend.BlueGreen.BLUE;
import static dev.holdfast.endtoend.BlueGreen.GREEN;
import static dev.holdfast.endtoend.BlueGreen.UPGRADES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.testing.OptionalTools;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Changes declarations and primaries during an upgrade from 17 to 18, whose slots fail over. */
@Tag("system")
class UpgradeSwitchoverIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    private final BlueGreen clusters;

    UpgradeSwitchoverIT(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
        this.clusters = new BlueGreen(directory);
    }

    @Test
    void keepsTheUpgradeAndItsRollbackThroughNewPrimaries() throws Exception {
        try (BlueGreen _ = clusters;
                UpgradeLedger ledger = new UpgradeLedger()) {
            clusters.start(OptionalTools.postgresBinDir(17), OptionalTools.postgresBinDir(18), Optional.empty());
            clusters.asApplication("shop", UpgradeLedger.TABLE);
            ledger.addClient("gateway", () -> BlueGreen.connect(clusters.port(), "shop"));
            JsonNode upgrade = clusters.awaitRest(clusters.startUpgrade(), TIMEOUT);

            rollOutSharedBuffers(BLUE);
            refusesToBringBackAnOldPassword();
            move("cutover", GREEN);
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(clusters.control()
                                    .get("/api/v1/incidents?cluster=db")
                                    .toString())
                            .contains("is moving the listeners"));

            rollOutSharedBuffers(GREEN);
            move("rollback", BLUE);
            move("cutover", GREEN);

            failOverOnceSlotsAreSynchronized(GREEN);
            move("rollback", BLUE);

            ledger.awaitWrite("gateway");
            UpgradeLedger.Audit audit = ledger.audit(() -> BlueGreen.connect(clusters.port(), "shop"));
            assertThat(audit).isEqualTo(new UpgradeLedger.Audit(audit.acknowledged(), 0, 0));
            clusters.control().post("/api/v1/operations/" + upgrade.path("id").asString() + "/cancel");
            assertThat(clusters.awaitRest(upgrade, TIMEOUT).path("state").asString())
                    .isEqualTo("CANCELLED");
            for (String cluster : List.of(BLUE, GREEN)) {
                assertThat(clusters.control()
                                .get("/api/v1/clusters/" + cluster + "/primary")
                                .path("holds"))
                        .isEmpty();
                await().atMost(TIMEOUT)
                        .until(() -> clusters.sql(cluster, "postgres", "SHOW sync_replication_slots")
                                .equals("off"));
                await().atMost(TIMEOUT).until(() -> countOnStandbys(cluster, "slot_type = 'logical'") == 0);
            }
        }
    }

    /** The parameter needs a restart, so the rollout switches over. */
    private void rollOutSharedBuffers(String cluster) throws Exception {
        String former = clusters.primary(cluster);
        patch(cluster, "\"parameters\": {\"shared_buffers\": \"96MB\"}");
        await().atMost(TIMEOUT).until(() -> !clusters.primary(cluster).equals(former));
        clusters.awaitHealthy();
        assertThat(clusters.sql(cluster, "postgres", "SHOW shared_buffers")).isEqualTo("96MB");
    }

    private void refusesToBringBackAnOldPassword() throws Exception {
        String role = "\"roles\": {\"report\": {\"password\": \"%s\"}}";
        patch(BLUE, role.formatted("SECRET-old"));
        patch(GREEN, role.formatted("SECRET-old"));
        patch(BLUE, role.formatted("SECRET-new"));

        assertThatThrownBy(() -> clusters.control().post(UPGRADES + "/cutover"))
                .hasMessageContainingAll("preflight-failed", "roles.report")
                .hasMessageNotContaining("SECRET");

        patch(GREEN, role.formatted("SECRET-new"));
        clusters.awaitHealthy();
    }

    private void failOverOnceSlotsAreSynchronized(String cluster) throws Exception {
        int slots = Integer.parseInt(
                clusters.sql(cluster, "postgres", "SELECT count(*) FROM pg_replication_slots WHERE failover"));
        assertThat(slots).isEqualTo(3);
        await().atMost(TIMEOUT).until(() -> countOnStandbys(cluster, "synced AND NOT temporary") == 2 * slots);
        clusters.crashPrimary(cluster);
        clusters.awaitHealthy();
    }

    private int countOnStandbys(String cluster, String condition) throws Exception {
        int count = 0;
        for (JsonNode node :
                clusters.control().get("/api/v1/clusters/" + cluster).at("/spec/nodes")) {
            int port = URI.create("//" + node.path("address").asString()).getPort();
            try (Connection connection = clusters.installation().connect(port, "postgres")) {
                count += Integer.parseInt(BlueGreen.run(
                        connection,
                        "SELECT count(*) FROM pg_replication_slots WHERE pg_is_in_recovery() AND " + condition));
            }
        }
        return count;
    }

    private void patch(String cluster, String field) throws Exception {
        clusters.control().patch("/api/v1/clusters/" + cluster, "{\"type\": \"POSTGRESQL\", " + field + "}");
    }

    private void move(String request, String serving) throws Exception {
        JsonNode moved = clusters.awaitRest(clusters.control().post(UPGRADES + "/" + request), TIMEOUT);
        assertThat(moved.path("state").asString()).isEqualTo("WAITING_FOR_OPERATOR");
        assertThat(moved.at("/parameters/serving").asString()).isEqualTo(serving);
    }
}
