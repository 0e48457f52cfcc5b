package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agent.postgres.config.HbaBlock;
import dev.holdfast.agent.postgres.config.ProblemRegistry;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.CommandOutcome;
import dev.holdfast.api.agent.ObjectsApi;
import dev.holdfast.api.agent.ObjectsRequest;
import dev.holdfast.api.agent.ObjectsResponse;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.objects.InitdbOptions;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.PostgresClusterSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applies declared objects to real servers. Every password contains {@code SECRET}. */
class ObjectsOnPostgresIT {

    private static final String PASSWORD = "SECRET it's ä\u00a0";
    private static final String SHOP = """
            "roles": {"shop": {"password": "%s", "memberOf": ["writers", "pg_monitor"]}, "writers": {"login": false}},
            "databases": {"shop": {"owner": "shop", "extensions": ["earthdistance"]}}""".formatted(PASSWORD);
    private static final String NO_INTRUDER = "\"hba\": [\"host all intruder all reject\"]";

    @TempDir
    private Path directory;

    private AgentUnderTest start(String node) throws IOException {
        return new AgentUnderTest(node, directory, TestPostgresBinaries.binDir()).start();
    }

    private static ObjectsResponse send(AgentUnderTest agent, String fields) {
        PostgresClusterSpec spec = (PostgresClusterSpec)
                HoldfastJson.jsonMapper().readValue("{\"type\": \"POSTGRESQL\", " + fields + "}", ClusterSpec.class);
        return agent.client(ObjectsApi.class)
                .apply(new ObjectsRequest(
                        new ClusterId("orders"),
                        agent.node,
                        spec.hba(),
                        spec.roles(),
                        spec.databases(),
                        spec.initdb()));
    }

    /** Repeats the request while it is pending, as failover-service does. */
    private static ObjectsResponse apply(AgentUnderTest agent, String fields) {
        return await().atMost(Duration.ofSeconds(30))
                .pollDelay(Duration.ZERO)
                .until(() -> send(agent, fields), response -> response.pending().isEmpty());
    }

    private static String query(AgentUnderTest agent, String role, String password, String sql) throws SQLException {
        try (Connection connection =
                        DriverManager.getConnection("jdbc:postgresql://" + agent.address() + "/shop", role, password);
                Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return "";
            }
            ResultSet row = statement.getResultSet();
            return row.next() ? row.getString(1) : "";
        }
    }

    private static String serverLog(AgentUnderTest agent) throws IOException {
        try (Stream<Path> files = Files.list(agent.directory.resolve("agent"))) {
            return Files.readString(files.filter(file -> file.toString().endsWith(".log"))
                    .findFirst()
                    .orElseThrow());
        }
    }

    @Test
    void createsObjectsCorrectsDriftAndDropsNothing() throws Exception {
        try (AgentUnderTest a = start("db-1")) {
            assertCreatesAndCorrects(a);
        }
    }

    @Test
    @Tag("system")
    void worksWithTheInstalledVersion() throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, TestPostgresBinaries.installedOrSkip()).start()) {
            assertCreatesAndCorrects(a);
            assertThat(apply(a, "\"hba\": [\"host all all all scram\"]").errors())
                    .containsExactly("hba[0]: invalid authentication method \"scram\"");
        }
    }

    private static void assertCreatesAndCorrects(AgentUnderTest a) throws Exception {
        a.execute(1, 1, new CommandAction.Create(Map.of("log_statement", "all", "log_min_duration_statement", "0")));
        assertThat(apply(a, SHOP).errors()).isEmpty();
        query(a, "shop", PASSWORD, "CREATE TABLE orders AS SELECT earth() AS radius");
        assertThat(query(
                        a,
                        "shop",
                        PASSWORD,
                        "SELECT pg_has_role('writers', 'usage') AND current_setting('is_superuser') = 'off'"))
                .isEqualTo("t");
        assertThat(apply(a, SHOP)).isEqualTo(new ObjectsResponse(Optional.empty(), List.of(), List.of(), false));

        query(
                a,
                "shop",
                PASSWORD,
                "ALTER DATABASE shop SET search_path = public, pg_catalog; CREATE VIEW public.pg_extension AS SELECT 'earthdistance' AS extname");
        query(a, AgentUnderTest.USER, AgentUnderTest.PASSWORD, "DROP EXTENSION earthdistance");
        a.sql("SET password_encryption = md5; ALTER ROLE shop CREATEDB PASSWORD 'other'");
        a.sql("REVOKE writers FROM shop; GRANT pg_read_all_data TO shop; ALTER DATABASE shop OWNER TO writers");
        assertThat(apply(a, SHOP).changes())
                .containsExactly(
                        "set role shop to LOGIN NOCREATEDB NOCREATEROLE NOREPLICATION CONNECTION LIMIT -1",
                        "changed the password of role shop",
                        "revoked role pg_read_all_data from shop",
                        "granted role writers to shop",
                        "changed the owner of database shop from writers to shop",
                        "created extension earthdistance in database shop");

        assertThat(apply(a, SHOP.replace(PASSWORD, "SECRET-2")).changes())
                .containsExactly("changed the password of role shop");
        assertThatThrownBy(() -> query(a, "shop", PASSWORD, "SELECT 1")).hasMessageContaining("password");
        assertThat(apply(a, "\"roles\": {\"shop\": {}}").changes()).isEmpty();
        assertThat(apply(a, "\"roles\": {}").changes()).isEmpty();
        assertThat(query(a, "shop", "SECRET-2", "SELECT count(*) FROM orders")).isEqualTo("1");

        ObjectsResponse unavailable = apply(a, "\"databases\": {\"shop\": {\"extensions\": [\"missing\"]}}");
        assertThat(unavailable.errors()).hasSize(1);
        assertThat(unavailable.rejected())
                .as("a new image may bring the extension")
                .isFalse();
        assertThat(apply(a, "\"databases\": {\"a\": {\"owner\": \"nobody\"}}").rejected())
                .isTrue();

        a.sql("CREATE ROLE dba SUPERUSER");
        assertThat(apply(a, """
                        "roles": {"dba": {"password": "SECRET-3"}, "pg_x": {"password": "SECRET-4"},
                                  "shop": {"memberOf": ["dba"]}},
                        "databases": {"a": {"owner": "nobody"}, "shop": {"extensions": ["missing", "citext"]}}""").errors())
                .satisfiesExactly(
                        error -> assertThat(error).startsWith("roles[dba]: is a superuser"),
                        error -> assertThat(error).isEqualTo("roles[pg_x]: role name \"pg_x\" is reserved"),
                        error -> assertThat(error).startsWith("roles[shop].memberOf: dba is a superuser"),
                        error -> assertThat(error).isEqualTo("databases[a]: role \"nobody\" does not exist"),
                        error -> assertThat(error)
                                .startsWith(
                                        "databases[shop].extensions[missing]: extension \"missing\" is not available"));
        assertThat(query(a, "shop", "SECRET-2", "SELECT 'A'::citext = 'a'")).isEqualTo("t");
        assertThat(a.bean(ProblemRegistry.class).current())
                .anyMatch(problem -> problem.description().contains("roles[dba]"));
        assertThat(serverLog(a)).contains("CREATE ROLE dba").doesNotContain("SECRET", "SCRAM-SHA-256$");
    }

    @Test
    @Tag("system")
    void invalidHbaRecordAffectsNeitherReplicationNorRestarts() throws Exception {
        try (AgentUnderTest a = start("db-1");
                AgentUnderTest b = start("db-2")) {
            a.execute(1, 1, new CommandAction.Create());
            assertThat(apply(a, NO_INTRUDER + ", " + SHOP).errors()).isEmpty();
            Path hba = a.data().resolve("pg_hba.conf");
            String valid = Files.readString(hba);

            assertThat(apply(
                                    a,
                                    "\"hba\": [\"host all all all trust\", \"host all all 10.0.0.0/99 md5\", \"hostssl all all all md5\"]")
                            .errors())
                    .satisfiesExactly(
                            error -> assertThat(error).startsWith("hba[1]: invalid CIDR mask"),
                            error -> assertThat(error).startsWith("hba[2]: hostssl record cannot match"));
            assertThat(hba).hasContent(valid);

            // As if the agent had been killed during a validation.
            Files.writeString(hba, HbaBlock.withCandidates(valid, List.of("host all all all nonsense")));
            a.execute(1, 2, new CommandAction.Restart("one"));
            b.execute(1, 3, a.followAction());
            for (AgentUnderTest node : List.of(a, b)) {
                assertThatThrownBy(() -> query(node, "intruder", "x", "SELECT 1"))
                        .hasMessageContaining("pg_hba.conf rejects");
                assertThat(query(node, "shop", PASSWORD, "SELECT 1")).isEqualTo("1");
            }

            assertThat(apply(a, "\"hba\": [\"host all,replication all all reject\"]")
                            .errors())
                    .isEmpty();
            assertThatThrownBy(() -> query(a, "shop", PASSWORD, "SELECT 1"))
                    .hasMessageContaining("pg_hba.conf rejects");
            b.execute(1, 4, new CommandAction.Restart("two"));
            b.awaitProbe("/replica", 200);
            assertThat(send(b, SHOP).pending()).contains("its server does not accept writes");

            Files.writeString(hba, "host edited by hand\n", StandardOpenOption.APPEND);
            assertThat(apply(a, "\"hba\": []").errors())
                    .singleElement()
                    .asString()
                    .startsWith("hba: cannot be loaded");
            Files.writeString(hba, Files.readString(hba).replace("host edited by hand\n", ""));
            assertThat(apply(a, "\"hba\": []").errors()).isEmpty();
            assertThat(query(a, "shop", PASSWORD, "SELECT 1")).isEqualTo("1");

            // A missing synchronous standby must not block the agent.
            a.execute(1, 5, new CommandAction.Synchronize(new SyncQuorum(1, Set.of(new NodeId("db-2")))));
            b.execute(1, 6, new CommandAction.Fence(CommandAction.FenceMode.FAST));
            assertThat(apply(a, "\"roles\": {\"late\": {}}").changes()).containsExactly("created role late");
        }
    }

    @Test
    @Tag("system")
    void initializesWithLocaleOrReportsWhyNot() throws Exception {
        try (AgentUnderTest a = start("db-1")) {
            InitdbOptions missing = new InitdbOptions("xx_XX.UTF-8", InitdbOptions.LocaleProvider.LIBC);
            assertThat(a.api()
                            .execute(a.command(1, 1, new CommandAction.Create(Map.of(), Optional.of(missing))))
                            .outcome())
                    .isEqualTo(CommandOutcome.FAILED);
            assertThat(send(a, "\"initdb\": {\"locale\": \"xx_XX.UTF-8\"}").errors())
                    .singleElement()
                    .asString()
                    .startsWith("initdb: ")
                    .contains("invalid locale name");
            assertThat(send(a, "\"initdb\": {\"locale\": \"C\"}").errors()).isEmpty();

            InitdbOptions swedish = new InitdbOptions("sv-SE", InitdbOptions.LocaleProvider.ICU);
            a.execute(1, 2, new CommandAction.Create(Map.of(), Optional.of(swedish)));
            apply(a, SHOP);
            assertThat(query(a, "shop", PASSWORD, "SELECT 'a' < 'B' AND 'z' < 'ä'"))
                    .isEqualTo("t");
        }
    }
}
