package dev.holdfast.region.topology;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.region.ApiTest;
import dev.holdfast.region.SettableClock;
import dev.holdfast.region.safety.ControlSetting;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

class RoutingControlsApiTest extends ApiTest {

    private static final String CONTROLS = "/api/v1/routing-controls";

    private static final String EU_CONTROL = CONTROLS + "/eu";

    private static final String RULE = "/api/v1/safety-rules/two-regions";

    private static final String OFF = "{\"state\": \"OFF\"}";

    private static final String ON = "{\"state\": \"ON\"}";

    private static final String OFF_WITH_REASON = "{\"state\": \"OFF\", \"reason\": \"flooded\"}";

    @Autowired
    private SettableClock clock;

    @BeforeEach
    void declare() {
        declareShop();
        expectSuccess(put("/api/v1/regions/us", "{\"zones\": [\"a\"]}"));
        expectSuccess(put("/api/v1/regions/ap", "{\"zones\": [\"a\"]}"));
    }

    private MockMvcTester.MockMvcRequestBuilder patchControls(String document) {
        return call(HttpMethod.PATCH, CONTROLS)
                .contentType(MediaType.APPLICATION_JSON)
                .content(document);
    }

    private String stateOf(String control) {
        return body(get(CONTROLS + "/" + control)).contains("\"state\":\"ON\"") ? "ON" : "OFF";
    }

    private void markServing(String... nodes) {
        for (String node : nodes) {
            setVerdict(node, HealthStatus.HEALTHY, 0);
            markSynchronized(node, 0);
        }
    }

    @Test
    void controlsDefaultToOnAndEachChangeIsJournaledOnce() {
        MvcTestResult before = get(EU_CONTROL);
        assertThat(before).hasStatusOk().bodyJson().extractingPath("$.state").isEqualTo("ON");
        assertThat(get(CONTROLS))
                .bodyJson()
                .extractingPath("$.items[*].id")
                .asArray()
                .containsExactly("ap", "eu", "eu/shop", "us");

        MvcTestResult updated = expectSuccess(put(EU_CONTROL, OFF_WITH_REASON).header("If-Match", etag(before)));
        assertThat(updated).bodyJson().extractingPath("$.changedBy").isEqualTo("ada");
        assertThat(body(get(EU_CONTROL))).isEqualTo(body(updated));
        assertThat(lastEvent().entry().type()).isEqualTo(EventType.ROUTING_CONTROL_CHANGED);
        assertThat(lastEvent().entry().message()).isEqualTo("ada set routing control eu to OFF: flooded");
        expectProblem(put(EU_CONTROL, ON).header("If-Match", etag(before)), 412, "stale-version", "If-Match");

        Revision after = revision();
        expectSuccess(put(EU_CONTROL, OFF));
        expectSuccess(put(EU_CONTROL + "?dryRun=true", ON));
        assertThat(revision()).isEqualTo(after);
        expectSuccess(put(EU_CONTROL, ON));
        assertThat(stateOf("eu")).isEqualTo("ON");
    }

    @Test
    void nodesReceiveNoTrafficWhileControlIsOff() {
        expectSuccess(put("/api/v1/nodes/shop-3", """
                {"cluster": "shop", "region": "us", "zone": "a", "address": "10.0.0.3:8080"}"""));
        markServing("shop-1", "shop-2", "shop-3");
        expectSuccess(put(CONTROLS + "/eu/shop", OFF));
        assertThat(get("/api/v1/nodes/shop-1"))
                .bodyJson()
                .extractingPath("$.status.takesTraffic")
                .isEqualTo(false);
        assertThat(get("/api/v1/clusters/shop"))
                .bodyJson()
                .extractingPath("$.status.nodes[*].status.takesTraffic")
                .asArray()
                .containsExactly(false, false, true);
        expectProblem(
                put("/api/v1/nodes/shop-3/admin-state", "{\"adminState\": \"DRAINING\"}"),
                409,
                "last-healthy-node",
                null);
    }

    @Test
    void setsManyControlsOnDistantStore() {
        List<String> regions = IntStream.range(0, 30).mapToObj(i -> "r" + i).toList();
        regions.forEach(region -> expectSuccess(put("/api/v1/regions/" + region, "{\"zones\": [\"a\"]}")));
        List<String> controls =
                regions.stream().map(region -> '"' + region + "/shop\"").toList();
        List<String> updates = controls.stream()
                .map(id -> "{\"id\": " + id + ", \"state\": \"OFF\"}")
                .toList();
        store.setDistant(true);
        try {
            expectSuccess(patchControls("{\"controls\": " + updates + "}"));
            expectSuccess(put(RULE, "{\"atLeast\": 1, \"controls\": " + controls + "}"));
        } finally {
            store.setDistant(false);
        }

        assertThat(regions).allMatch(region -> stateOf(region + "/shop").equals("OFF"));
    }

    @Test
    void lastRegionCannotBeTurnedOffEvenWithOverride() {
        expectSuccess(patchControls("""
                {"controls": [{"id": "us", "state": "OFF"}, {"id": "ap", "state": "OFF"}]}"""));
        MvcTestResult rejected = expectProblem(
                put(EU_CONTROL + "?force=true&override=one-region", OFF_WITH_REASON), 409, "last-region", "state");
        assertThat(body(rejected)).contains("turn another region on first");
        expectSuccess(delete("/api/v1/clusters/shop"));
        expectProblem(delete("/api/v1/regions/eu"), 409, "last-region", null);
        expectSuccess(patchControls("""
                {"controls": [{"id": "eu", "state": "OFF"}, {"id": "us", "state": "ON"}]}"""));
        expectSuccess(delete("/api/v1/regions/eu"));
    }

    @Test
    void turningOffLastServingNodesRequiresForce() {
        declareOrders();
        markServing("shop-1", "shop-2", "pg-1", "pg-2");
        Revision before = revision();
        MvcTestResult rejected = expectProblem(put(EU_CONTROL, OFF), 409, "last-healthy-node", "state");
        assertThat(body(rejected)).contains("would remain in shop;").doesNotContain("orders");
        expectProblem(put(EU_CONTROL + "?force=true", OFF), 422, "validation-failed", "reason");
        assertThat(mvc.put()
                        .uri(EU_CONTROL + "?force=true")
                        .header("Authorization", "Bearer operate-token")
                        .contentType(MediaType.APPLICATION_JSON)
                        .content(OFF_WITH_REASON))
                .hasStatus(HttpStatus.FORBIDDEN);
        assertThat(lastEvent().entry().typeName()).isEqualTo("ACCESS_DENIED");
        assertThat(revision()).isEqualTo(before.next());

        expectSuccess(put(EU_CONTROL + "?force=true", OFF_WITH_REASON));
        assertThat(lastEvent().entry().evidence())
                .containsEntry("overridden", List.of("no serving node would remain in shop"));
        assertThat(get("/api/v1/nodes/pg-1"))
                .as("the primary still receives writes")
                .bodyJson()
                .extractingPath("$.status.takesTraffic")
                .isEqualTo(true);
        assertThat(get("/api/v1/nodes/pg-2"))
                .bodyJson()
                .extractingPath("$.status.takesTraffic")
                .isEqualTo(false);
    }

    @Test
    void setsSeveralControlsAtomically() {
        expectSuccess(put(RULE, "{\"controls\": [\"eu\", \"us\", \"ap\"], \"atLeast\": 2}"));
        expectSuccess(put(EU_CONTROL, OFF));
        MvcTestResult rejected = expectProblem(patchControls("""
                        {"controls": [{"id": "eu/shop", "state": "OFF"}, {"id": "us", "state": "OFF"}]}"""), 409, "safety-rule-violated", "controls[1].state");
        assertThat(body(rejected)).contains("override=two-regions");
        assertThat(stateOf("eu/shop")).isEqualTo("ON");

        String tag = etag(get(CONTROLS));
        expectSuccess(patchControls("""
                        {"controls": [{"id": "us", "state": "OFF"}, {"id": "eu", "state": "ON"}]}""").header("If-Match", tag));
        assertThat(List.of(stateOf("eu"), stateOf("us"))).containsExactly("ON", "OFF");
        expectProblem(
                patchControls("{\"controls\": [{\"id\": \"us\", \"state\": \"ON\"}]}")
                        .header("If-Match", tag),
                412,
                "stale-version",
                "If-Match");
    }

    @Test
    void enforcesRuleUnlessOverriddenById() {
        expectSuccess(put(RULE, "{\"controls\": [\"eu\", \"us\", \"ap\"], \"atLeast\": 2, \"waitPeriod\": \"10m\"}"));
        expectSuccess(put(EU_CONTROL, OFF));
        expectProblem(put(CONTROLS + "/us", OFF), 409, "safety-rule-violated", "state");
        expectProblem(put(EU_CONTROL, ON), 409, "safety-rule-violated", "state");
        expectSuccess(put(CONTROLS + "/us", "{\"state\": \"ON\", \"share\": 50}"));
        expectSuccess(put(CONTROLS + "/us", ON));
        clock.advance(Duration.ofMinutes(10));
        expectProblem(put(CONTROLS + "/us?override=other", OFF_WITH_REASON), 409, "safety-rule-violated", "state");
        expectProblem(put(CONTROLS + "/us?override=two-regions", OFF), 422, "validation-failed", "reason");
        expectSuccess(put(CONTROLS + "/us?override=two-regions", OFF_WITH_REASON));
        assertThat(lastEvent().entry().evidence())
                .extractingByKey("overridden")
                .asString()
                .contains("two-regions");
        expectSuccess(delete(RULE));
        expectSuccess(put(EU_CONTROL, ON));
    }

    @Test
    void operatorCanSetMasterSwitchButNotChangeRule() {
        expectSuccess(put(RULE, "{\"controls\": [\"eu/shop\"], \"masterSwitch\": \"OFF\"}"));
        expectProblem(put(CONTROLS + "/eu/shop", OFF), 409, "safety-rule-violated", "state");
        expectProblem(put(EU_CONTROL, OFF), 409, "safety-rule-violated", "state");
        expectSuccess(put(CONTROLS + "/us", OFF));
        for (String path : List.of(RULE + "/master-switch", CONTROLS + "/eu/shop")) {
            assertThat(mvc.put()
                            .uri(path)
                            .header("Authorization", "Bearer read-token")
                            .contentType(MediaType.APPLICATION_JSON)
                            .content(ON))
                    .hasStatus(HttpStatus.FORBIDDEN);
        }
        assertThat(mvc.put()
                        .uri(RULE)
                        .header("Authorization", "Bearer operate-token")
                        .contentType(MediaType.APPLICATION_JSON)
                        .content("{\"controls\": [\"us\"], \"atLeast\": 1}"))
                .hasStatus(HttpStatus.FORBIDDEN);
        assertThat(mvc.put()
                        .uri(RULE + "/master-switch")
                        .header("Authorization", "Bearer operate-token")
                        .contentType(MediaType.APPLICATION_JSON)
                        .content(ON))
                .hasStatusOk();
        expectSuccess(put(CONTROLS + "/eu/shop", OFF));
    }

    @Test
    void rejectsDeletingResourceReferencedByRule() {
        expectSuccess(put(RULE, "{\"controls\": [\"us\", \"eu/shop\"], \"atLeast\": 1}"));
        expectProblem(delete("/api/v1/regions/us"), 409, "referenced-by-safety-rule", null);
        expectProblem(delete("/api/v1/clusters/shop"), 409, "referenced-by-safety-rule", null);
        assertThat(get("/api/v1/safety-rules"))
                .bodyJson()
                .extractingPath("$.items[*].id")
                .asArray()
                .containsExactly("one-region", "two-regions");
        expectSuccess(delete(RULE));
        expectSuccess(delete("/api/v1/regions/us"));
        expectProblem(delete(RULE), 404, "safety-rule-not-found", null);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "two-regions | {\"controls\": [], \"atLeast\": 1}                            | controls",
                "two-regions | {\"controls\": [\"eu\"]}                                      | atLeast",
                "two-regions | {\"controls\": [\"eu\"], \"atLeast\": 2}                      | atLeast",
                "two-regions | {\"controls\": [\"eu\", \"eu\"], \"atLeast\": 1}              | controls[1]",
                "two-regions | {\"controls\": [\"eu\", \"eu/none\"], \"atLeast\": 1}         | controls[1]",
                "two-regions | {\"controls\": [\"eu\"], \"waitPeriod\": \"8d\"}              | waitPeriod",
                "one-region  | {\"controls\": [\"eu\"], \"atLeast\": 1}                      | id"
            })
    void rejectsInvalidRuleAndNamesField(String id, String rule, String field) {
        expectProblem(put("/api/v1/safety-rules/" + id, rule), 422, "validation-failed", field);
    }

    @Test
    void rejectsConditionalChangeOfBuiltInRuleAsInvalid() {
        String path = "/api/v1/safety-rules/one-region";

        MvcTestResult rejected = expectProblem(
                put(path, "{\"controls\": [\"eu\"], \"atLeast\": 1}").header("If-Match", etag(get(path))),
                422,
                "validation-failed",
                "id");

        assertThat(body(rejected)).contains("one-region is built in and cannot be changed");
        expectProblem(delete(path), 422, "validation-failed", "id");
    }

    @Test
    void rejectsUnknownControlAndNamesField() {
        expectProblem(put(CONTROLS + "/mars", OFF), 404, "region-not-found", null);
        expectProblem(put(CONTROLS + "/eu/none", OFF), 404, "cluster-not-found", null);
        expectProblem(
                patchControls("{\"controls\": [{\"id\": \"mars\", \"state\": \"ON\"}]}"),
                422,
                "validation-failed",
                "controls[0].id");
        expectProblem(
                patchControls("{\"controls\": [{\"id\": \"EU\", \"state\": \"ON\"}]}"),
                400,
                "invalid-value",
                "controls[0].id");
        expectProblem(
                patchControls("{\"controls\": [{\"id\": \"eu\"}]}"), 422, "validation-failed", "controls[0].state");
    }

    @Test
    void operatorTakesOverControlThatWasTurnedOffAutomatically() {
        store.change(change -> RoutingControlService.set(
                change, new RoutingControlId("eu/shop"), ControlSetting.OFF, ControlSetting.AUTOMATIC_ACTOR, "errors"));

        assertThat(put(CONTROLS + "/eu/shop", OFF))
                .hasStatusOk()
                .bodyJson()
                .extractingPath("$.changedBy")
                .isEqualTo("ada");
    }
}
