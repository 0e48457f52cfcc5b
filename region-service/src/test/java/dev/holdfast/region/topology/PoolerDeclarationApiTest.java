package dev.holdfast.region.topology;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.region.ApiTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

/** Tests the declaration of {@code poolers}. */
class PoolerDeclarationApiTest extends ApiTest {

    private static final String PATH = "/api/v1/clusters/orders";
    private static final String POOLER =
            "{'address': 'pooler:6432', 'password': 'SECRET', 'user': 'admin', 'databases': ['app']}";

    @BeforeEach
    void declareCluster() {
        expectSuccess(put("/api/v1/regions/eu", EU));
        expectSuccess(put(PATH, ORDERS));
        expectSuccess(patchPoolers(POOLER));
    }

    private MockMvcTester.MockMvcRequestBuilder patchPoolers(String poolers) {
        return patch(PATH, ("{'type': 'POSTGRESQL', 'poolers': [" + poolers + "]}").replace("'", "\""));
    }

    @Test
    void masksThePasswordAndKeepsItForTheSameAddress() {
        expectSuccess(patchPoolers(POOLER.replace("SECRET", "SECRET-2")));
        expectSuccess(patchPoolers(POOLER.replace("SECRET", "***").replace("app", "other")));

        ClusterSpec stored = store.read(
                view -> view.cluster(new ClusterId("orders")).orElseThrow().spec());
        assertThat(stored.poolers().getFirst().password()).contains(Secret.of("SECRET-2"));
        assertThat(stored.toString()).doesNotContain("SECRET");
        assertThat(body(get(PATH))).contains("\"password\":\"***\"").doesNotContain("SECRET");
        assertThat(body(get("/api/v1/journal"))).contains("poolers[0].password").doesNotContain("SECRET");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            6432', 'password': 'SECRET | 6433', 'password': '***     | password
            'pooler:6432'              | null                        | address
            'admin'                    | null                        | user
            ['app']                    | null                        | databases
            ['app']                    | []                          | databases
            app                        | pgbouncer                   | databases
            app                        | *                           | databases[0]
            ['app']                    | ['app'], 'tls': {'ca': 'x'} | tls.ca
            """)
    void rejectsInvalidField(String valid, String invalid, String field) {
        expectProblem(patchPoolers(POOLER.replace(valid, invalid)), 422, "validation-failed", "poolers[0]." + field);
    }

    @Test
    void rejectsNullAndDuplicateEntries() {
        expectProblem(patchPoolers("null"), 422, "validation-failed", "poolers[0]");
        expectProblem(patchPoolers(POOLER + "," + POOLER), 422, "validation-failed", "poolers[1].address");
    }

    @Test
    void requiresTheReadWriteListener() {
        expectProblem(
                patch(PATH, "{\"type\": \"POSTGRESQL\", \"listeners\": null}"), 422, "validation-failed", "poolers");
    }
}
