package dev.holdfast.region.topology;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.region.ApiTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the {@code publish} settings of clusters. */
class PublicationApiTest extends ApiTest {

    private static final String PATH = "/api/v1/clusters/orders";

    private static final String DNS = """
            {"publish": {"dns": {"zone": "Example.org", "primary": "orders.example.org"}}}""";

    @BeforeEach
    void declare() {
        expectSuccess(put("/api/v1/regions/eu", EU));
        declareOrders();
    }

    @Test
    void addsJournalsAndRemovesPublication() {
        expectSuccess(patch(PATH, DNS));

        assertThat(get(PATH)).bodyJson().isLenientlyEqualTo("""
                {"spec": {"publish": {"dns": {
                    "zone": "example.org.", "primary": "orders.example.org.", "ttl": "5s"}}}}""");
        assertThat(lastEvent().entry().message()).contains("publish");

        expectSuccess(patch(PATH + "?force=true&reason=moved", "{\"publish\": null}"));
        assertThat(get(PATH)).bodyJson().doesNotHavePath("$.spec.publish");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{'dns': {'primary': 'a.example.org'}}                                        | publish.dns.zone",
                "{'dns': {'zone': 'example.org', 'primary': 'a.example.org', 'ttl': '0s'}}    | publish.dns.ttl",
                "{'kubernetes': {'namespace': 'Db', 'primary': 'a'}}        | publish.kubernetes.namespace",
                "{'kubernetes': {'namespace': 'db', 'primary': '1a'}}         | publish.kubernetes.primary",
                "{'kubernetes': {'namespace': 'db', 'primary': 'a', 'port': 0}}  | publish.kubernetes.port"
            })
    void reportsInvalidField(String publish, String field) {
        expectProblem(
                patch(PATH, "{\"publish\": " + publish.replace('\'', '"') + "}"), 422, "validation-failed", field);
    }

    @Test
    void rejectsMalformedDnsNameWithExample() {
        assertThat(body(expectProblem(
                        patch(PATH, DNS.replace("orders.example", "orders..example")), 400, "invalid-value", null)))
                .contains("orders.example.org.");
    }

    @Test
    void rejectsNamePublishedByAnotherCluster() {
        expectSuccess(patch(PATH, DNS));
        String other = ORDERS.replace("pg-", "other-")
                .replace("10.0.0.", "10.0.1.")
                .replace("5000", "5001")
                .replace("{\n  \"type\"", "{\n  " + DNS.substring(1, DNS.length() - 1) + ",\n  \"type\"");

        expectProblem(put("/api/v1/clusters/other", other), 409, "published-name-taken", "publish.dns");
    }

    @Test
    void nodeOfPublishedClusterRequiresIpAddress() {
        expectSuccess(patch(PATH, DNS));

        expectProblem(patch("/api/v1/nodes/pg-2", "{\"address\": \"pg-2:5432\"}"), 422, "validation-failed", "address");
    }
}
