package dev.holdfast.failover.drplan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.not;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.delete;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.content;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.header;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import com.jayway.jsonpath.JsonPath;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.failover.drplan.model.DrEvent;
import dev.holdfast.failover.drplan.model.DrPlan;
import dev.holdfast.failover.drplan.model.DrPlanId;
import dev.holdfast.failover.drplan.model.DrPlanReadiness;
import dev.holdfast.failover.drplan.model.RecordedReadiness;
import dev.holdfast.failover.primary.FailoverApiTestBase;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.platform.declaration.Ownership;
import dev.holdfast.platform.operation.Operations;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationState;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.ResultActions;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import tools.jackson.databind.JsonNode;

class DrPlansApiTest extends FailoverApiTestBase {

    private static final String APPROVE_AND_SWITCH = """
            - {id: approve, approval: {message: Really?}}
            - {id: promote, switchover: {cluster: DB}}
            """;

    @BeforeEach
    void runOperations() {
        startControllers();
    }

    private String plan() {
        return "/api/v1/dr-plans/plan-" + db;
    }

    private MockHttpServletRequestBuilder declaration(String steps) {
        return withScope("admin", put(plan()))
                .contentType(MediaType.APPLICATION_YAML)
                .content("objectives: {rto: 5m, rpo: 0s}\nsteps:\n" + steps.replace("DB", db.value()));
    }

    private ResultActions send(String scope, String path, String json) throws Exception {
        return mvc.perform(withBody(json, withScope(scope, post(path))));
    }

    private ResultActions read(String path) throws Exception {
        return mvc.perform(withScope("read", get(path)));
    }

    @Test
    void recordsOwnerUntilPlanIsDeleted() throws Exception {
        String id = "plan-" + db;
        Supplier<Optional<String>> owner = () -> CLUSTERS.store.read(
                view -> view.resource(Ownership.TYPE, "dr-plan", id).map(Ownership::owner));

        mvc.perform(declaration(APPROVE_AND_SWITCH).param("owner", "me")).andExpect(status().isCreated());
        assertThat(owner.get()).contains("me");

        mvc.perform(withScope("admin", delete(plan() + "?confirm=" + id))).andExpect(status().isNoContent());
        assertThat(owner.get()).isEmpty();
    }

    private static OperationId acceptedId(ResultActions response) throws Exception {
        String body = response.andExpect(status().isAccepted())
                .andReturn()
                .getResponse()
                .getContentAsString();
        return OperationId.valueOf(JsonPath.read(body, "$.id"));
    }

    private void awaitState(OperationId id, OperationState state) {
        reconcileUntil(
                () -> CLUSTERS.store.read(view -> Operations.require(view, id)).state() == state);
    }

    @AfterEach
    void deletePlan() throws Exception {
        mvc.perform(withScope("admin", delete(plan())).queryParam("confirm", "plan-" + db));
    }

    @Test
    void removingStepsNeedsConfirmation() throws Exception {
        String truncated = APPROVE_AND_SWITCH.lines().findFirst().orElseThrow();
        mvc.perform(declaration(APPROVE_AND_SWITCH)).andExpect(status().isCreated());

        mvc.perform(declaration("  []")).andExpect(status().is(422));
        for (MockHttpServletRequestBuilder request : List.of(
                declaration(truncated),
                declaration(truncated).queryParam("confirm", "other"),
                withScope("admin", delete(plan())))) {
            mvc.perform(request)
                    .andExpect(status().isConflict())
                    .andExpect(jsonPath("$.code").value("confirmation-required"))
                    .andExpect(jsonPath("$.detail").value(containsString("promote")));
        }

        mvc.perform(declaration(APPROVE_AND_SWITCH + "- {id: settle, wait: 1s}"))
                .andExpect(status().isOk());
        mvc.perform(declaration(truncated).queryParam("confirm", "plan-" + db))
                .andExpect(jsonPath("$.spec.steps.length()").value(1));
    }

    @Test
    void putAcceptsTheSpecUnchanged() throws Exception {
        String step = "- {id: call, http: {url: \"http://a.test/x\", authorization: s3cret}}";
        JsonNode stored = HoldfastJson.jsonMapper()
                .readTree(mvc.perform(declaration(APPROVE_AND_SWITCH + step))
                        .andReturn()
                        .getResponse()
                        .getContentAsString());

        mvc.perform(withScope("admin", put(plan()))
                        .contentType("application/json")
                        .header("If-Match", "\"" + stored.required("version") + "\"")
                        .content(stored.required("spec").toString()))
                .andExpect(status().isOk())
                .andExpect(
                        jsonPath("$.version").value(stored.required("version").asLong()));
    }

    @Test
    void observedVersionIsAbsentUntilThatVersionIsAssessed() throws Exception {
        mvc.perform(declaration(APPROVE_AND_SWITCH));
        DrPlanId id = new DrPlanId("plan-" + db);
        var check = new DrPlanReadiness.Check(
                "promote", DrPlanReadiness.CheckType.LAG, DrPlanReadiness.Status.AT_RISK, "Lag.");
        long version = CLUSTERS.store.change(change -> {
            change.record(JournalEntry.of(DrEvent.DR_PLAN_READINESS_CHANGED, "test", "assessed"));
            change.delete(RecordedReadiness.TYPE, id);
            change.put(
                    RecordedReadiness.TYPE,
                    new RecordedReadiness(id, DrPlanReadiness.of(List.of(check), change.now()), Revision.NONE));
            return DrPlan.require(change, id).version().value();
        });

        read(plan())
                .andExpect(jsonPath("$.status.observedVersion").value(version))
                .andExpect(jsonPath("$.status.conditions[0].status").value("FALSE"))
                .andExpect(jsonPath("$.status.conditions[0].reason").value("AT_RISK"));
        mvc.perform(declaration(APPROVE_AND_SWITCH + "- {id: settle, wait: 1s}"))
                .andExpect(jsonPath("$.status.observedVersion").doesNotExist())
                .andExpect(jsonPath("$.status.conditions[0].status").value("UNKNOWN"));
    }

    @Test
    void rejectsCycleAndStoresNothing() throws Exception {
        mvc.perform(declaration("""
                        - {id: a, dependsOn: [c], wait: 1s}
                        - {id: b, wait: 1s}
                        - {id: c, wait: 1s}
                        """))
                .andExpect(status().is(422))
                .andExpect(jsonPath("$.detail")
                        .value("steps: the dependencies form a cycle (a -> c -> b -> a); remove one of them"));
        read(plan()).andExpect(jsonPath("$.code").value("dr-plan-not-found"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {id: a, dependsOn: [x], wait: 1s}                           | steps[0].dependsOn
            {id: a}                                                     | steps[0]
            {id: a, wait: 1s, approval: {message: x}}                   | steps[0]
            {id: A, wait: 1s}                                           | steps[0].id
            {id: a, wait: 2m, timeout: 1m}                              | steps[0].wait
            {id: a, switchover: {}}                                     | steps[0].switchover.cluster
            {id: a, switchover: {cluster: nowhere}}                     | steps[0].switchover.cluster
            {id: a, switchover: {cluster: DB, target: x}}               | steps[0].switchover.target
            {id: a, switchover: {cluster: DB, allowDataLoss: true}}     | steps[0].switchover.allowDataLoss
            {id: a, evacuation: {region: eu, stages: [50, 20]}}         | steps[0].evacuation.stages
            {id: a, evacuation: {region: eu, stages: [0, 100]}}         | steps[0].evacuation.stages[0]
            {id: a, routingControl: {control: mars, state: OFF}}        | steps[0].routingControl.control
            {id: a, scale: {application: DB, region: mars, nodes: 1}}   | steps[0].scale.region
            {id: a, restore: {cluster: DB}}                             | steps[0].restore.cluster
            {id: a, http: {url: "http://user:pw@example.com/"}}         | steps[0].http.url
            {id: a, http: {url: "http://a.test", body: {x: null}}}      | steps[0].http.body[x]
            {id: a, http: {url: "http://a.test", authorization: "***"}} | steps[0].http.authorization
            null                                                        | steps[0]
            """)
    void namesInvalidField(String step, String field) throws Exception {
        mvc.perform(declaration("- " + step))
                .andExpect(status().is(422))
                .andExpect(jsonPath("$.errors[0].field").value(field));
    }

    @Test
    void rejectsInvalidSchedule() throws Exception {
        mvc.perform(declaration(APPROVE_AND_SWITCH + "drills: {schedules: [{mode: LIVE, cron: often}]}"))
                .andExpect(jsonPath("$.errors[0].field").value("drills.schedules[0].cron"));
    }

    @Test
    void supportsDryRunPreconditionsAndIdempotencyKeys() throws Exception {
        mvc.perform(declaration(APPROVE_AND_SWITCH).queryParam("dryRun", "true"))
                .andExpect(status().isCreated());
        read(plan()).andExpect(status().isNotFound());

        MockHttpServletRequestBuilder create = declaration(APPROVE_AND_SWITCH).header("Idempotency-Key", "k-" + db);
        String etag = Objects.requireNonNull(
                mvc.perform(create).andReturn().getResponse().getHeader("ETag"));
        mvc.perform(create).andExpect(status().isCreated()).andExpect(header().string("Idempotent-Replayed", "true"));

        mvc.perform(declaration("- {id: a, wait: 1s}")
                        .queryParam("confirm", "plan-" + db)
                        .header("If-Match", etag))
                .andExpect(jsonPath("$.spec.steps[0].wait").value("1s"));
        mvc.perform(declaration("- {id: a, wait: 2s}").header("If-Match", etag)).andExpect(status().is(412));
        read("/api/v1/dr-plans").andExpect(content().string(containsString("plan-" + db)));
    }

    @Test
    void masksSecretAndRetainsItOnlyForSameServer() throws Exception {
        String step = "- {id: call, http: {url: \"http://%s\", authorization: \"%s\"}}";
        mvc.perform(declaration(step.formatted("a.test/x", "Bearer s3cret")))
                .andExpect(jsonPath("$.spec.steps[0].http.authorization").value("***"));

        mvc.perform(declaration(step.formatted("a.test/y", "***"))).andExpect(status().isOk());
        mvc.perform(declaration(step.formatted("b.test/y", "***"))).andExpect(status().is(422));

        DrPlan stored = CLUSTERS.store.read(view -> DrPlan.require(view, new DrPlanId("plan-" + db)));
        assertThat(stored.declaration().steps().getFirst().secret()).hasValue(Secret.of("Bearer s3cret"));
        for (ResultActions response : List.of(
                read(plan()), read(plan() + "/runbook"), send("operate", plan() + "/executions?dryRun=true", ""))) {
            response.andExpect(status().isOk()).andExpect(content().string(not(containsString("s3cret"))));
        }
    }

    @Test
    void rendersRunbookInDependencyOrder() throws Exception {
        mvc.perform(declaration("""
                - {id: route, dependsOn: [promote], routingControl: {control: eu, state: OFF}}
                - {id: promote, dependsOn: [], switchover: {cluster: DB, target: DB-b}}
                - {id: tell, dependsOn: [route], http: {url: "http://a.test/", body: {text: "it's done"}}}
                """));

        String runbook = read(plan() + "/runbook")
                .andExpect(content().contentTypeCompatibleWith(MediaType.TEXT_MARKDOWN))
                .andReturn()
                .getResponse()
                .getContentAsString();

        assertThat(runbook)
                .containsSubsequence(
                        "| Recovery time (RTO) | 5m |",
                        "### 1. promote",
                        "OPS -X POST $API/clusters/%s/switchover -d '{\"target\":\"%s-b\"}'".formatted(db, db),
                        "### 2. route",
                        "- Runs after: promote",
                        "curl -fsS",
                        "'http://a.test/' -d '{\"text\":\"it'\\''s done\"}'");
        read("/api/v1/dr-plans/missing/runbook").andExpect(status().isNotFound());
    }

    @Test
    void executesPlanAfterApprovalAndLocksItMeanwhile() throws Exception {
        awaitSteady();
        mvc.perform(declaration(APPROVE_AND_SWITCH));
        read(plan() + "/readiness").andExpect(jsonPath("$.checks[1].type").value("LAG"));

        OperationId id = acceptedId(send("operate", plan() + "/executions", "{\"reason\": \"flood\"}"));
        awaitState(id, OperationState.WAITING_FOR_OPERATOR);

        read("/api/v1/operations/" + id)
                .andExpect(jsonPath("$.subject").value("dr-plan/plan-" + db))
                .andExpect(jsonPath("$.steps[0].id").value("approve"))
                .andExpect(jsonPath("$.steps[0].awaitingApproval").value(true));
        mvc.perform(declaration("- {id: a, wait: 1s}").queryParam("confirm", "plan-" + db))
                .andExpect(status().isConflict());
        mvc.perform(withScope("admin", delete(plan())).queryParam("confirm", "plan-" + db))
                .andExpect(status().isConflict());
        send("operate", "/api/v1/operations/" + id + "/confirm", "{\"step\": \"promote\"}")
                .andExpect(status().isConflict());
        send("operate", "/api/v1/operations/" + id + "/confirm", "{\"step\": \"approve\"}")
                .andExpect(status().isAccepted());
        awaitState(id, OperationState.SUCCEEDED);
        assertThat(CLUSTERS.epoch(db)).isEqualTo(2);
    }

    @Test
    void onlyAdminExecutesPlanThatAllowsDataLoss() throws Exception {
        mvc.perform(declaration("- {id: a, failover: {cluster: DB, allowDataLoss: true}}"));
        String executions = plan() + "/executions?dryRun=true";

        send("operate", executions, "{\"reason\": \"flood\"}").andExpect(status().isForbidden());
        send("admin", executions, "{}").andExpect(status().is(422));
        send("admin", executions, "{\"reason\": \"flood\"}").andExpect(status().isOk());
    }

    @Test
    void servesDrillReportsAfterPlanIsDeleted() throws Exception {
        mvc.perform(declaration("- {id: a, wait: 1h}"));
        String request = "{\"plan\": \"plan-%s\", \"mode\": \"DRY_RUN\"}".formatted(db);
        OperationId first = acceptedId(send("operate", "/api/v1/drills", request));
        awaitState(first, OperationState.SUCCEEDED);
        OperationId second = acceptedId(send("operate", "/api/v1/drills", request));
        awaitState(second, OperationState.SUCCEEDED);

        mvc.perform(withScope("admin", delete(plan())).queryParam("confirm", "plan-" + db))
                .andExpect(status().isNoContent());

        read("/api/v1/drills/" + first)
                .andExpect(jsonPath("$.state").value("SUCCEEDED"))
                .andExpect(jsonPath("$.rto.verdict").value("INCONCLUSIVE"));
        String page = "/api/v1/drills?limit=1&plan=plan-" + db;
        read(page).andExpect(jsonPath("$.next").value(second.toString()));
        read(page + "&after=" + second).andExpect(jsonPath("$.items[0].id").value(first.toString()));
    }
}
