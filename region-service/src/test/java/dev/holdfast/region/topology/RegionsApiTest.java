package dev.holdfast.region.topology;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.region.ApiTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

class RegionsApiTest extends ApiTest {

    private static final String PATH = "/api/v1/regions/eu";

    @Test
    void createsAndReturnsRegion() {
        MvcTestResult created = put(PATH, "{\"zones\": [\"a\"]}").exchange();
        assertThat(created).hasStatus(HttpStatus.CREATED);
        assertThat(created).bodyJson().extractingPath("$.spec.displayName").isEqualTo("eu");
        assertThat(body(get(PATH))).isEqualTo(body(created));
        Revision before = revision();
        assertThat(put(PATH, "{\"id\": \"eu\", \"displayName\": \"eu\", \"zones\": [\"a\"]}"))
                .hasStatus(HttpStatus.OK);
        assertThat(revision()).isEqualTo(before);
        expectProblem(call(HttpMethod.GET, "/api/v1/regions/us"), 404, "region-not-found", null);
    }

    @Test
    void recordsChangedFieldsInJournal() {
        expectSuccess(put(PATH, EU));
        expectSuccess(patch(PATH, "{\"zones\": [\"a\", \"b\", \"c\"], \"labels\": {\"provider\": \"own\"}}"));
        assertThat(lastEvent().entry().type()).isEqualTo(EventType.REGION_DECLARED);
        assertThat(lastEvent().entry().evidence())
                .isEqualTo(Map.of(
                        "labels.provider",
                        Map.of("to", "own"),
                        "zones",
                        Map.of("from", List.of("a", "b"), "to", List.of("a", "b", "c"))));
        assertThat(lastEvent().entry().message())
                .isEqualTo("Region eu was updated: labels.provider set to own, zones changed");
    }

    @Test
    void rejectsDeletingRegionOrZoneWithNodes() {
        declareShop();
        Revision before = revision();
        expectProblem(delete(PATH), 409, "region-in-use", null);
        MvcTestResult rejected = expectProblem(put(PATH, "{\"zones\": [\"a\"]}"), 409, "zone-in-use", "zones");
        assertThat(body(rejected)).contains("zone b still has 1 node");
        assertThat(revision()).isEqualTo(before);
        assertThat(get(PATH)).bodyJson().extractingPath("$.status.nodes").isEqualTo(2);
    }

    @Test
    void rejectsMalformedDeclaration() {
        expectProblem(
                put(PATH, "{\"displayName\": \"a\\u0000b\", \"zones\": [\"a\"]}"),
                422,
                "validation-failed",
                "displayName");
        expectProblem(
                put(PATH, "{\"displayName\": \" \", \"zones\": [\"a\"]}"), 422, "validation-failed", "displayName");
        expectProblem(put(PATH, "{\"zones\": [\"a\", \"a\"]}"), 422, "validation-failed", "zones[1]");
        expectProblem(put(PATH, "{\"zones\": [\"a\", null]}"), 422, "validation-failed", "zones[1]");
        expectProblem(
                put(PATH, "{\"zones\": [\"a\"], \"labels\": {\"x\\u202e\": \"y\"}}"),
                422,
                "validation-failed",
                "labels[x\ufffd]");
        expectProblem(
                put(PATH, "{\"zones\": [\"a\"], \"labels\": {\"x\": null}}"), 422, "validation-failed", "labels[x]");
        expectProblem(put("/api/v1/regions/EU", EU), 400, "malformed-request", "id");
        expectProblem(put(PATH, EU).contentType("text/plain"), 415, "unsupported-media-type", null);
        expectProblem(putYaml(PATH, "zones: &z [a]\ndisplayName: *z\n"), 400, "malformed-document", null);
    }
}
