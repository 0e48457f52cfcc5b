package dev.holdfast.region.topology;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.region.ApiTest;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

/** Tests the declaration of roles, databases, {@code hba} and {@code initdb}. */
class ObjectsDeclarationApiTest extends ApiTest {

    private static final String PATH = "/api/v1/clusters/orders";

    @BeforeEach
    void declareCluster() {
        expectSuccess(put("/api/v1/regions/eu", EU));
        expectSuccess(put(PATH, ORDERS));
    }

    private MockMvcTester.MockMvcRequestBuilder patchFields(String fields) {
        return patch(PATH, "{\"type\": \"POSTGRESQL\", " + fields.replace('\'', '"') + "}");
    }

    @Test
    void masksAndKeepsPasswordAndReportsThatObjectsArePending() {
        assertThat(body(get(PATH))).doesNotContain("OBJECTS_APPLIED");

        expectSuccess(
                patchFields("'roles': {'shop': {'password': 'SECRET'}}, 'databases': {'shop': {'owner': 'shop'}}"));
        Revision before = revision();
        expectSuccess(put(
                PATH,
                HoldfastJson.jsonMapper().readTree(body(get(PATH))).path("spec").toString()));

        assertThat(revision()).isEqualTo(before);
        assertThat(body(get(PATH)) + body(get("/api/v1/journal")))
                .contains("\"password\":\"***\"", "\"type\":\"OBJECTS_APPLIED\",\"status\":\"UNKNOWN\"")
                .doesNotContain("SECRET");
    }

    @Test
    void localeIsFixedOnceThereIsAPrimary() {
        expectSuccess(patchFields("'initdb': {'locale': 'en_UK.UTF-8'}"));
        expectSuccess(patchFields("'initdb': {'locale': 'en_GB.UTF-8'}"));
        store.change(change -> {
            ClusterId id = new ClusterId("orders");
            NodeId node =
                    change.clusterSnapshot(id).orElseThrow().nodes().getFirst().id();
            change.record(JournalEntry.of(EventType.CLUSTER_DECLARED, "test", "Bootstrapped")
                    .about(id));
            return change.put(new ClusterPrimary(
                    id,
                    PrimaryRecord.initial(node, 1, SyncQuorum.NONE, change.now()),
                    Optional.empty(),
                    Revision.NONE));
        });

        expectProblem(patchFields("'initdb': {'locale': 'C'}"), 422, "validation-failed", "initdb");
        expectSuccess(patchFields("'hba': ['host all all all scram-sha-256']"));
        expectSuccess(patchFields("'initdb': null"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'roles': {'holdfast': {}} | roles[holdfast]",
                "'roles': {'holdfast_replication': {}} | roles[holdfast_replication]",
                "'roles': {'pg_monitor': {}} | roles[pg_monitor]",
                "'roles': {'shop': {'memberOf': ['holdfast']}} | roles[shop].memberOf[0]",
                "'roles': {'shop': {'password': 'secret-file:missing'}} | roles[shop].password",
                "'databases': {'template1': {}} | databases[template1]",
                "'databases': {'postgres': {'owner': 'shop'}} | databases[postgres].owner",
                "'databases': {'shop': {'extensions': ['a b']}} | databases[shop].extensions[0]",
                "'hba': ['include /etc/rules'] | hba[0]",
                "'hba': ['host all all all md5\\nhost all all all trust'] | hba[0]",
                "'hba': ['host all @admins all md5'] | hba[0]",
                "'hba': ['host all all all ldap ldapbindpasswd=x'] | hba[0]",
                "'initdb': {'locale': '--help'} | initdb.locale"
            })
    void rejectsInvalidField(String fields, String field) {
        expectProblem(patchFields(fields), 422, "validation-failed", field);
    }
}
