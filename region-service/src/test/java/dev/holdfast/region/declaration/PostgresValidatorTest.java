package dev.holdfast.region.declaration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.problem.FieldError;
import dev.holdfast.model.check.CheckType;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.Redundancy;
import dev.holdfast.model.topology.Region;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PostgresValidatorTest {

    private static final ClusterId ORDERS = new ClusterId("orders");

    private static final Region EU = new Region(
            new RegionId("eu"),
            "Europe",
            List.of(new ZoneId("a"), new ZoneId("b"), new ZoneId("c")),
            Map.of(),
            new Revision(1));

    private static final String NODES = """
            'nodes': [{'id': 'pg-1', 'region': 'eu', 'zone': 'a', 'address': '10.0.0.1:5432', 'agent': '10.0.0.1:8008'},
                      {'id': 'pg-2', 'region': 'eu', 'zone': 'a', 'address': '10.0.0.2:5432', 'agent': '10.0.0.2:8008'}]""";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'type': 'POSTGRESQL', 'check': {'interval': '2s'}                                  | check.type",
                "'type': 'POSTGRESQL', 'check': {'type': 'POSTGRESQL', 'postgresql': {'user': 'a', 'role': 'PRIMARY'}} | check.postgresql",
                "'type': 'POSTGRESQL', 'check': {'type': 'HTTPS'}                                   | check.type",
                "'type': 'POSTGRESQL', 'check': {'type': 'POSTGRESQL', 'timeout': '1001ms'}         | check.timeout",
                "'type': 'POSTGRESQL', 'check': {'type': 'POSTGRESQL', 'fastInterval': '1001ms'}    | check.fastInterval",
                "'type': 'POSTGRESQL', 'check': {'type': 'POSTGRESQL', 'fastInterval': '100ms'}     | check.timeout",
                "'type': 'POSTGRESQL', 'failover': {'durability': 'ASYNC', 'timing': {'lease': '1s', 'leaseMargin': '1s'}}"
                        + " | failover.timing.leaseMargin",
                "'type': 'POSTGRESQL', 'failover': {'synchronousStandbys': 2}   | failover.synchronousStandbys",
                "'type': 'POSTGRESQL', 'failover': {'hooks': [{'name': 'a', 'url': 'http://a/?x=1', 'when': 'AFTER'}]} | failover.hooks[0].url",
                "'type': 'POSTGRESQL', 'failover': {'hooks': [{'name': 'a', 'url': 'http:a', 'when': 'AFTER'}]} | failover.hooks[0].url",
                "'type': 'POSTGRESQL', 'failover': {'hooks': [{'name': 'a', 'url': 'http://a', 'when': 'AFTER', 'onFailure': 'ABORT'}]} | failover.hooks[0].onFailure",
                "'type': 'POSTGRESQL', 'failover': {'hooks': [{'name': 'a', 'url': 'http://a', 'when': 'BEFORE', 'timeout': '6s'}]} | failover.hooks[0].timeout",
                "'type': 'POSTGRESQL', 'failover': {'hooks': [{'name': 'a', 'url': 'http://a', 'when': 'AFTER'}, {'name': 'a', 'url': 'http://a', 'when': 'BEFORE'}]} | failover.hooks[1].name",
                "'type': 'POSTGRESQL', 'failover': {'verification': {'checks': [{'name': 'a', 'database': 'd', 'sql': 'select 1'}, {'name': 'a', 'database': 'd', 'sql': 'select 1'}]}} | failover.verification.checks[1].name",
                "'type': 'POSTGRESQL', 'listeners': {'readWrite': 1, 'readOnly': 1}     | listeners.readOnly",
                "'type': 'POSTGRESQL', 'listeners': {'readWrite': 5001}                | listeners.readWrite",
                "'type': 'POSTGRESQL', 'listeners': {'readOnly': 5000}                  | listeners.readOnly",
                "'type': 'POSTGRESQL', 'parameters': {'primary_conninfo': 'x'}    | parameters.primary_conninfo",
                "'type': 'POSTGRESQL', 'parameters': {'recovery_target_lsn': '0'} | parameters.recovery_target_lsn",
                "'type': 'POSTGRESQL', 'parameters': {'synchronous_commit': 'off'} | parameters.synchronous_commit",
                "'type': 'POSTGRESQL', 'parameters': {'wal_level': 'minimal'}      | parameters.wal_level",
                "'type': 'POSTGRESQL', 'parameters': {'max_connections': 'many'}   | parameters.max_connections"
            })
    void reportsInvalidField(String settings, String field) {
        assertThat(check("{" + settings + ", " + NODES + "}"))
                .extracting(FieldError::field)
                .containsExactly(field);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'type': 'POSTGRESQL'",
                "'type': 'POSTGRESQL', 'check': {'type': 'TCP'}",
                "'type': 'POSTGRESQL', 'check': {'type': 'POSTGRESQL', 'postgresql': {'user': 'holdfast_monitor'}}",
                "'type': 'POSTGRESQL', 'check': {'type': 'HTTP', 'port': 8008, 'path': '/health'}",
                "'type': 'POSTGRESQL', 'failover': {'durability': 'QUORUM', 'synchronousStandbys': 1}",
                "'type': 'POSTGRESQL', 'listeners': {'readWrite': 5002, 'readOnly': 5003}",
                "'type': 'POSTGRESQL', 'parameters': {'max_connections': '200', 'synchronous_commit': 'remote_apply'}",
                "'type': 'POSTGRESQL', 'parameters': {'pg_stat_statements.max': '1000', 'work_mem': '16MB'}",
                "'type': 'POSTGRESQL', 'failover': {'hooks': [{'name': 'a', 'url': 'http://a/{node}', 'when': 'BEFORE', 'onFailure': 'ABORT'}]}"
            })
    void acceptsValidDeclaration(String settings) {
        assertThat(check("{" + settings + ", " + NODES + "}")).isEmpty();
    }

    @Test
    void rejectsAgentsInOtherTypesOfCluster() {
        assertThat(check("{" + NODES + "}"))
                .extracting(FieldError::field)
                .containsExactly("nodes[0].agent", "nodes[1].agent");
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.2:8008, 10.0.0.1:8008, true",
        "HOST:8008, host:8008, false",
        "10.0.0.2:5432, 10.0.0.1:8008, false",
        "[:::]:8008, 10.0.0.1:8008, false"
    })
    void requiresDistinctAgentPerNode(String second, String first, boolean passes) {
        String nodes = NODES.replace("10.0.0.1:8008", first).replace("10.0.0.2:8008", second);
        assertThat(check("{'type': 'POSTGRESQL', " + nodes + "}"))
                .extracting(FieldError::field)
                .isEqualTo(passes ? List.of() : List.of("nodes[1].agent"));
    }

    @Test
    void portConflictNamesOwningCluster() {
        assertThat(check("{'type': 'POSTGRESQL', 'listeners': {'readWrite': 5000}, " + NODES + "}"))
                .containsExactly(new FieldError(
                        "listeners.readWrite", "port 5000 is already used by cluster ledger; choose another port"));
    }

    @Test
    void reportsNodeCountRequiredForSynchronousStandbys() {
        assertThat(check("{'type': 'POSTGRESQL'}"))
                .containsExactly(new FieldError(
                        "failover.synchronousStandbys",
                        "requires 2 nodes (the primary and 1 to acknowledge writes), but "
                                + "the cluster has 0; add nodes or lower this value"));
    }

    @Test
    void toleratesMissingRequiredFields() {
        assertThat(check("{'type': 'POSTGRESQL', 'nodes': [null, {'id': 'n', 'agent': 'a:1'}]}"))
                .isEmpty();
    }

    @Test
    void defaultsFavorFastFailover() {
        ClusterSpec declared = declaration("{'type': 'POSTGRESQL'}");
        HealthCheck check = declared.check();

        assertThat(declared.redundancy()).isEqualTo(Redundancy.ACTIVE_PASSIVE);
        assertThat(check.type()).isEqualTo(CheckType.POSTGRESQL);
        assertThat(check.interval()).isEqualTo(Duration.ofSeconds(1));
        assertThat(check.effectiveFastInterval()).isEqualTo(Duration.ofMillis(250));
        assertThat(check.timeout()).isEqualTo(Duration.ofMillis(200));
        assertThat(check.fall()).isEqualTo(3);
        assertThat(check.rise()).isEqualTo(2);
        assertThat(declaration("{'type': 'POSTGRESQL', 'check': {'type': 'POSTGRESQL'}}"))
                .isEqualTo(declared);
        assertThat(declaration("{}").check()).isEqualTo(HealthCheck.DEFAULT);
    }

    @Test
    void acceptsDocumentedExample() throws IOException {
        String document = Files.readString(Path.of("..", "docs", "reference/clusters.md"));
        int begin = document.indexOf("```yaml\ntype: POSTGRESQL") + "```yaml\n".length();
        String example =
                document.substring(begin, document.indexOf("```", begin)).replace("local", "eu");
        ClusterSpec declared = HoldfastJson.yamlMapper().readValue(example, ClusterSpec.class);

        assertThat(check(declared)).isEmpty();
    }

    private static List<FieldError> check(String declaration) {
        return check(declaration(declaration));
    }

    private static List<FieldError> check(ClusterSpec declared) {
        Violations violations = new Violations();
        ExistingResources existingResources = ExistingResources.of(
                List.of(EU),
                List.of(
                        cluster("ledger", "{'type': 'POSTGRESQL', 'listeners': {'readWrite': 5000, 'readOnly': 5001}}"),
                        cluster(ORDERS.value(), "{'type': 'POSTGRESQL', 'listeners': {'readWrite': 5002}}")),
                List.of());
        ClusterValidator.check(ORDERS, declared, existingResources, violations);
        return violations.all();
    }

    private static Cluster cluster(String id, String declaration) {
        return new Cluster(
                new ClusterId(id),
                declaration(declaration).withIdAndNodes(Optional.empty(), List.of()),
                new Revision(2));
    }

    private static ClusterSpec declaration(String json) {
        return HoldfastJson.jsonMapper().readValue(json.replace('\'', '"'), ClusterSpec.class);
    }
}
