package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.AgentCommand;
import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.PostgresRole;
import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.DataLossExposure;
import dev.holdfast.model.postgres.DivergedWal;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.NodeParameters;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.Promotable;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

class WireFormatTest {

    private static final JsonMapper JSON = HoldfastJson.jsonMapper();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"type\":\"CREATE\",\"parameters\":{\"archive_mode\":\"on\"}}",
                "{\"type\":\"RESTORE\",\"job\":\"00000000-0000-0000-0000-000000000001\",\"parameters\":{},"
                        + "\"synchronous\":{\"required\":1,\"standbys\":[\"db-2\"]}}",
                "{\"type\":\"DETACH\",\"synchronous\":{\"required\":1,\"standbys\":[\"db-2\"]}}",
                "{\"type\":\"PREPARE\",\"synchronous\":{\"required\":1,\"standbys\":[\"db-2\"]}}",
                "{\"type\":\"PROMOTE\",\"synchronous\":{\"required\":1,\"standbys\":[\"db-2\"]}}",
                "{\"type\":\"FOLLOW\",\"upstream\":\"db-2\",\"address\":\"10.0.0.7:5432\"}",
                "{\"type\":\"FENCE\",\"mode\":\"IMMEDIATE\"}",
                "{\"type\":\"RESUME\"}",
                "{\"type\":\"RESUME\",\"minimumPosition\":{\"timeline\":2,\"flushed\":\"0/5000000\"}}",
                "{\"type\":\"SYNCHRONIZE\",\"synchronous\":{\"required\":0,\"standbys\":[]}}",
                "{\"type\":\"REINITIALIZE\",\"upstream\":\"db-2\",\"address\":\"10.0.0.7:5432\"}",
                "{\"type\":\"REINITIALIZE\",\"upstream\":\"db-2\",\"address\":\"10.0.0.7:5432\",\"since\":{\"epoch\":7,\"step\":30}}",
                "{\"type\":\"RESTART\",\"id\":\"one\"}",
                "{\"type\":\"DROP_SLOTS\",\"names\":[\"holdfast_db_3\"]}",
                "{\"type\":\"CONFIGURE\",\"parameters\":{\"work_mem\":\"8MB\"}}",
                "{\"type\":\"VERIFY\"}",
                "{\"type\":\"LEASE\",\"instance\":\"one\",\"until\":\"12500ms\"}",
                "{\"type\":\"RELEASE\"}"
            })
    void commandsRoundTripThroughJson(String action) {
        String json = "{\"cluster\":\"orders\",\"node\":\"db-1\",\"fencingToken\":{\"epoch\":7,\"step\":31},\"action\":"
                + action + "}";

        assertThat(JSON.readTree(JSON.writeValueAsString(JSON.readValue(json, AgentCommand.class))))
                .isEqualTo(JSON.readTree(json));
    }

    @Test
    void reportsRoundTripThroughJson() {
        AgentReport report = new AgentReport(
                "one",
                7,
                Duration.ofMillis(1500),
                new ClusterId("orders"),
                new NodeId("db-1"),
                new FencingToken(3, 14),
                Optional.empty(),
                PostgresState.RUNNING,
                Optional.empty(),
                Optional.of(PostgresRole.PRIMARY),
                Promotable.NO,
                false,
                Optional.of(new WalPosition(2, Lsn.parse("0/5000000"))),
                Optional.of(Lsn.parse("0/4000000")),
                Optional.empty(),
                Optional.of(new AgentReport.Sender(
                        new SyncQuorum(1, Set.of(new NodeId("db-2"))),
                        Lsn.parse("0/4500000"),
                        Map.of(new NodeId("db-2"), Lsn.parse("0/5000000")))),
                Optional.of(new FencingToken(2, 9)),
                Optional.empty(),
                List.of(),
                Optional.of("7300000000000000000"),
                Optional.of(180_001),
                Optional.empty(),
                List.of(),
                Optional.of("a restart"),
                Optional.of(new NodeParameters(
                        "0123456789abcdef",
                        Optional.of(new NodeParameters.RejectedParameters("fedcba9876543210", "work_mem")),
                        List.of("max_connections"),
                        Map.of("max_connections", 100L),
                        List.of("work_mem in postgresql.auto.conf"),
                        List.of("work_mem for role shop"),
                        List.of())),
                List.of("holdfast_db_2"),
                new DataLossExposure(
                        Optional.of(Duration.ofMillis(9700)),
                        Optional.of(Lsn.parse("0/5000000")),
                        List.of(new DivergedWal(
                                2,
                                Optional.of(new DivergedWal.Extent(Lsn.parse("0/100"), Lsn.parse("0/200"), 3)),
                                Optional.of("/kept"),
                                Optional.of("rewound")))));

        String json = JSON.writeValueAsString(report);

        assertThat(JSON.readValue(json, AgentReport.class)).isEqualTo(report);
        assertThat(json)
                .contains("\"acceptedToken\":{\"epoch\":3,\"step\":14}", "\"flushed\":{\"db-2\":\"0/5000000\"}");
    }

    @Test
    void lsnsFormatAndCompareAsInPostgres() {
        Lsn low = Lsn.parse("0/FFFFFFFF");
        Lsn high = Lsn.parse("FFFFFFFF/1");

        assertThat(high).hasToString("FFFFFFFF/1").isGreaterThan(low);
        assertThat(Lsn.parse("1/0").bytesAheadOf(low)).isEqualTo(1);
        assertThat(low.bytesAheadOf(high)).isZero();
    }
}
