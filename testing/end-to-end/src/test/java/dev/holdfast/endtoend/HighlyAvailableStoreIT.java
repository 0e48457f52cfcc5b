package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.testing.EtcdServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Fails and operates the store of {@code ./quickstart --ha-store}. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HighlyAvailableStoreIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String STORE = "/api/v1/store";

    @AutoClose
    private RunningQuickstart quickstart;

    private int regions;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        EtcdServer.program();
        quickstart =
                RunningQuickstart.startDefault(directory, RunningQuickstart.freePorts(), "--ha-store", "--no-caches");
    }

    @BeforeEach
    void awaitRedundancy() {
        eventually().untilAsserted(() -> {
            JsonNode store = quickstart.control().get(STORE);
            assertThat(store.path("problems").toString()).isEqualTo("[]");
            assertThat(store.path("phase").asString()).isEqualTo("STEADY");
            assertThat(store.at("/guaranteed/standbys").size()).isEqualTo(2);
        });
        quickstart.databaseControl().awaitHealthy(TIMEOUT);
    }

    @Test
    void replacesTheDatabasePrimaryAfterTheStorePrimaryFreezes() throws Exception {
        DatabaseControl database = quickstart.databaseControl();
        String formerPrimary = database.primaryNode();
        DatabaseNode store = quickstart.databaseNode(storePrimary());
        String region = declareRegion();
        long revision = quickstart.control().latestRevision();

        WriteTraffic.Result result;
        try (WriteTraffic traffic = new WriteTraffic(quickstart.database())) {
            traffic.start();
            traffic.awaitRows(100, TIMEOUT);
            store.freeze();
            try {
                quickstart.databaseNode(formerPrimary).killPostmaster();
                database.awaitPrimaryReplaced(formerPrimary, TIMEOUT);
                traffic.awaitRows(100, TIMEOUT);
            } finally {
                store.thaw();
            }
            result = traffic.finish();
        }

        System.out.println("write outage: " + result.longestWriteOutage());
        assertThat(result.lost()).isEmpty();
        assertThat(result.splitBrain()).isEmpty();
        awaitRedundancy();
        assertExists(region);
        eventually()
                .until(() -> !quickstart
                        .control()
                        .eventsAfter(revision, "STORE_CHANGED")
                        .isEmpty());
    }

    @Test
    void acceptsChangesWithoutEtcdAndSwitchesOverAfterward() throws Exception {
        HoldfastCommand holdfast = new HoldfastCommand(quickstart);
        String formerPrimary = storePrimary();
        quickstart.stopProcess("etcd");
        try {
            assertExists(declareRegion());
            eventually().until(() -> holdfast.run("store").contains("cannot access the etcd key"));
        } finally {
            quickstart.startProcess("etcd");
        }
        awaitRedundancy();

        String output = holdfast.run("switchover --store --wait");

        assertThat(storePrimary()).isNotEqualTo(formerPrimary);
        assertThat(output).contains(storePrimary());
    }

    @Test
    void operatorRecoversFromTheLossOfTwoNodes() throws Exception {
        String primary = storePrimary();
        List<String> lost = List.of(primary, primary.equals("store-1") ? "store-2" : "store-1");
        String region = declareRegion();
        for (String node : lost) {
            quickstart.databaseNode(node).freeze();
        }
        try {
            eventually()
                    .until(() -> quickstart.control().get(STORE).findValuesAsString("state").stream()
                                    .filter("UNREACHABLE"::equals)
                                    .count()
                            == 2);
            assertThatThrownBy(() -> quickstart.control().post(STORE + "/failover"))
                    .hasMessageContaining("TOO_FEW_STANDBYS");

            quickstart.control().post(STORE + "/failover", "{\"allowDataLoss\": true, \"reason\": \"test\"}");
            eventually().untilAsserted(() -> quickstart.control().post(STORE + "/degrade", "{\"reason\": \"test\"}"));

            assertExists(declareRegion());
            assertExists(region);
        } finally {
            for (String node : lost) {
                quickstart.databaseNode(node).thaw();
            }
        }
        awaitRedundancy();
    }

    @Test
    @ExtendWith({ChromiumCondition.class, ConsoleTab.Extension.class})
    void consoleShowsTheNodesAndSwitchesOver(ConsoleTab tab) throws Exception {
        String formerPrimary = storePrimary();
        tab.signIn(quickstart.console(), quickstart.token());
        tab.open("store");
        tab.assertPageShows("etcd key /holdfast/store");

        tab.perform("Switch over", "the store", Map.of());

        eventually().until(() -> !storePrimary().equals(formerPrimary));
    }

    @ParameterizedTest
    @ValueSource(strings = {"switchover", "failover", "degrade"})
    void acceptsTheExampleAsADryRun(String action) throws Exception {
        String path = STORE + "/" + action;
        JsonNode example = quickstart
                .control()
                .get("/v3/api-docs")
                .path("paths")
                .path(path)
                .requiredAt("/post/requestBody/content/application~1json/example");
        JsonNode epoch = quickstart.control().get(STORE).path("epoch");

        quickstart.control().post(path + "?dryRun=true", example.toString());

        assertThat(quickstart.control().get(STORE).path("epoch").asLong()).isEqualTo(epoch.asLong());
    }

    private String storePrimary() throws IOException, InterruptedException {
        return quickstart.control().get(STORE).path("primary").asString();
    }

    /** Returns the path of a new region, whose declaration the store has acknowledged. */
    private String declareRegion() {
        regions++;
        String path = "/api/v1/regions/region-" + regions;
        eventually().untilAsserted(() -> quickstart.control().put(path, "{\"zones\": [\"a\"]}"));
        return path;
    }

    private void assertExists(String path) {
        eventually().until(() -> quickstart.control().get(path).path("spec").has("zones"));
    }

    private static ConditionFactory eventually() {
        return await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptionsInstanceOf(IOException.class);
    }
}
