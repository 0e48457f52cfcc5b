package dev.holdfast.failover.maintenance.api;

import static dev.holdfast.failover.maintenance.SimulatedCluster.node;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasSize;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.header;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import dev.holdfast.failover.maintenance.SimulatedCluster;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.platform.authentication.TokenDirectory;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.Controllers;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.memory.InMemoryAvailabilityHistory;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationState;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.context.annotation.Bean;
import org.springframework.http.MediaType;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;

/**
 * Tests the API and its security on the in-memory store. The reconcile loop is mocked, so operations do not advance on
 * their own.
 */
@SpringBootTest(
        properties = "spring.autoconfigure.exclude="
                + "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration,"
                + "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration,"
                + "org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration")
@AutoConfigureMockMvc
@DirtiesContext
@Tag("integration")
class OperationsApiTest {

    @TestConfiguration(proxyBeanMethods = false)
    static class InMemoryStoreConfiguration {

        @Bean
        SimulatedCluster simulation() {
            return new SimulatedCluster(3, 1, false);
        }

        @Bean
        InMemoryAvailabilityHistory history() {
            return new InMemoryAvailabilityHistory();
        }

        @Bean
        InMemoryClusterStateStore store(SimulatedCluster simulation) {
            return simulation.store;
        }
    }

    @DynamicPropertySource
    static void tokens(DynamicPropertyRegistry registry) {
        List<String> scopes = List.of("read", "operate", "admin");
        for (int i = 0; i < scopes.size(); i++) {
            String scope = scopes.get(i);
            String prefix = "holdfast.access.tokens[" + i + "].";
            registry.add(prefix + "name", () -> "a-" + scope);
            registry.add(prefix + "sha256", () -> TokenDirectory.sha256(scope + "-token"));
            registry.add(prefix + "scopes", () -> scope);
        }
    }

    @Autowired
    private MockMvc mvc;

    @Autowired
    private SimulatedCluster simulation;

    /** The tests run the operations themselves. */
    @BeforeEach
    void stopControllers(@Autowired Controllers controllers) {
        controllers.stop();
    }

    @AfterEach
    void endOperationsAndRestoreTheCluster() {
        for (int number = 1; number <= 3; number++) {
            simulation.process(number).down = false;
            simulation.setAdminState(node(number), AdminState.ENABLED);
        }
        simulation.updateVerdicts();
        for (Operation active : simulation.store.read(StateView::activeOperations)) {
            simulation.runUntilFinished(cancel(active), active.id(), Duration.ofMinutes(10));
        }
    }

    private Controller<OperationId> cancel(Operation active) {
        simulation.cancel(active.id(), "cleanup");
        return simulation.newReconciler("cleanup");
    }

    @Test
    void startsDrainAndReturnsLocation() throws Exception {
        var response = mvc.perform(as("operate", post("/api/v1/nodes/node-1/drain"))
                        .contentType(MediaType.APPLICATION_JSON)
                        .content("{\"reason\": \"disk\", \"timeout\": \"5s\"}"))
                .andExpect(status().isAccepted())
                .andExpect(header().exists("ETag"))
                .andExpect(jsonPath("$.type").value("DRAIN"))
                .andExpect(jsonPath("$.cluster").value("shop"))
                .andExpect(jsonPath("$.startedBy").value("a-operate"))
                .andExpect(jsonPath("$.parameters.reason").value("disk"))
                .andExpect(jsonPath("$.parameters.timeout").value("5s"))
                .andExpect(jsonPath("$.steps", hasSize(3)))
                .andExpect(jsonPath("$.cancellable").value(true))
                .andReturn()
                .getResponse();
        String location = Objects.requireNonNull(response.getHeader("Location"));
        mvc.perform(as("read", get(location)))
                .andExpect(status().isOk())
                .andExpect(header().string("ETag", Objects.requireNonNull(response.getHeader("ETag"))))
                .andExpect(jsonPath("$.state").value("RUNNING"));
        mvc.perform(as("read", get(location))
                        .header("If-None-Match", Objects.requireNonNull(response.getHeader("ETag"))))
                .andExpect(status().isNotModified());
        mvc.perform(as("read", get("/api/v1/operations?state=RUNNING&cluster=shop&limit=1")))
                .andExpect(status().isOk())
                .andExpect(jsonPath("$.items", hasSize(1)));
        assertThat(simulation.journal()).anySatisfy(event -> {
            assertThat(event.entry().type()).isEqualTo(EventType.OPERATION_STARTED);
            assertThat(event.entry().actor()).isEqualTo("a-operate");
        });
    }

    @Test
    void rejectsSecondOperationInClusterAndNamesActiveOne() throws Exception {
        mvc.perform(as("operate", post("/api/v1/nodes/node-1/maintenance"))).andExpect(status().isAccepted());
        Operation running = simulation.store.read(StateView::activeOperations).getFirst();
        mvc.perform(as("operate", post("/api/v1/clusters/shop/rolling-restart")))
                .andExpect(status().isConflict())
                .andExpect(jsonPath("$.code").value("operation-in-progress"))
                .andExpect(jsonPath("$.detail", containsString(running.id().toString())));
    }

    @Test
    void dryRunReturnsStepsWithoutStarting() throws Exception {
        mvc.perform(as("operate", post("/api/v1/clusters/shop/rolling-restart?dryRun=true"))
                        .contentType(MediaType.APPLICATION_JSON)
                        .content("{\"nodes\": [\"node-3\", \"node-2\"]}"))
                .andExpect(status().isOk())
                .andExpect(jsonPath("$.steps", hasSize(16)))
                .andExpect(jsonPath("$.steps[0].kind").value("await-peers"))
                .andExpect(jsonPath("$.steps[0].node").value("node-2"))
                .andExpect(jsonPath("$.steps[8].node").value("node-3"));
        assertThat(simulation.store.read(StateView::activeOperations)).isEmpty();
    }

    @Test
    void repeatedRequestStartsOneOperation() throws Exception {
        MockHttpServletRequestBuilder request =
                as("operate", post("/api/v1/nodes/node-2/enable")).header("Idempotency-Key", "k-1");
        String first = mvc.perform(request)
                .andExpect(status().isAccepted())
                .andReturn()
                .getResponse()
                .getHeader("Location");
        mvc.perform(request)
                .andExpect(status().isAccepted())
                .andExpect(header().string("Location", Objects.requireNonNull(first)))
                .andExpect(header().string("Idempotent-Replayed", "true"));
        mvc.perform(as("operate", post("/api/v1/nodes/node-3/enable")).header("Idempotency-Key", "k-1"))
                .andExpect(status().is(422))
                .andExpect(jsonPath("$.code").value("idempotency-key-reused"));
    }

    @Test
    void rejectsDrainOfLastServingNodeUnlessForcedByAdmin() throws Exception {
        simulation.process(2).down = true;
        simulation.process(3).down = true;
        simulation.updateVerdicts();
        mvc.perform(as("operate", post("/api/v1/nodes/node-1/drain")))
                .andExpect(status().isConflict())
                .andExpect(jsonPath("$.code").value("last-healthy-node"));
        mvc.perform(as("operate", post("/api/v1/nodes/node-1/drain?force=true"))
                        .contentType(MediaType.APPLICATION_JSON)
                        .content("{\"reason\": \"hardware failure\"}"))
                .andExpect(status().isForbidden())
                .andExpect(jsonPath("$.code").value("forbidden"));
        mvc.perform(as("admin", post("/api/v1/nodes/node-1/drain?force=true")))
                .andExpect(status().is(422))
                .andExpect(jsonPath("$.errors[0].field").value("reason"));
        mvc.perform(as("operate", post("/api/v1/nodes/node-2/drain?dryRun=true")))
                .andExpect(status().isOk());
        mvc.perform(as("admin", post("/api/v1/nodes/node-1/drain?force=true"))
                        .contentType(MediaType.APPLICATION_JSON)
                        .content("{\"reason\": \"hardware failure\"}"))
                .andExpect(status().isAccepted());
    }

    @Test
    void rejectsRollingRestartWhenTooManyNodesAreUnavailable() throws Exception {
        simulation.process(2).down = true;
        simulation.process(3).down = true;
        simulation.updateVerdicts();
        mvc.perform(as("operate", post("/api/v1/clusters/shop/rolling-restart")))
                .andExpect(status().isConflict())
                .andExpect(jsonPath("$.code").value("cluster-not-ready"))
                .andExpect(jsonPath("$.detail", containsString("node-3")));
    }

    @Test
    void cancelsAndRejectsRequestsInvalidInCurrentState() throws Exception {
        String location = start("/api/v1/nodes/node-1/drain");
        mvc.perform(as("operate", post(location + "/confirm")))
                .andExpect(status().isConflict())
                .andExpect(jsonPath("$.code").value("operation-not-waiting"));
        mvc.perform(as("operate", post(location + "/cancel"))).andExpect(status().isAccepted());
        mvc.perform(as("operate", post(location + "/cancel")))
                .andExpect(status().isConflict())
                .andExpect(jsonPath("$.code").value("operation-not-waiting"));
    }

    @Test
    void dryRunOfCancelOrConfirmChangesNothing() throws Exception {
        String location = start("/api/v1/clusters/shop/rolling-restart");
        Controller<OperationId> reconciler = simulation.newReconciler("test");
        Operation before = running();
        mvc.perform(as("operate", post(location + "/cancel?dryRun=true")))
                .andExpect(status().isOk())
                .andExpect(header().string("Holdfast-Dry-Run", "true"))
                .andExpect(jsonPath("$.state").value("CANCELLING"));
        assertThat(running()).isEqualTo(before);
        while (running().state() != OperationState.WAITING_FOR_OPERATOR) {
            reconciler.runOnce();
            simulation.tick();
        }
        Operation waiting = running();
        mvc.perform(as("operate", post(location + "/confirm?dryRun=true")))
                .andExpect(status().isOk())
                .andExpect(header().string("Holdfast-Dry-Run", "true"));
        assertThat(running()).isEqualTo(waiting);
        mvc.perform(as("operate", post(location + "/confirm?dryRun=perhaps")))
                .andExpect(status().isBadRequest())
                .andExpect(jsonPath("$.errors[0].field").value("dryRun"));
        reconciler.stop();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"/api/v1/nodes/node-1/drain", "/api/v1/nodes/node-1/maintenance", "/api/v1/nodes/node-1/enable"})
    void nodeOperationChecksIfMatchAgainstNodeVersion(String path) throws Exception {
        requireIfMatch(path, simulation.storedNode(1).version());
    }

    @Test
    void rollingRestartChecksIfMatchAgainstClusterVersion() throws Exception {
        requireIfMatch(
                "/api/v1/clusters/shop/rolling-restart",
                simulation
                        .store
                        .read(view -> view.cluster(SimulatedCluster.SHOP))
                        .orElseThrow()
                        .version());
    }

    @Test
    void confirmAndCancelCheckIfMatchAgainstOperationVersion() throws Exception {
        String location = start("/api/v1/clusters/shop/rolling-restart");
        Controller<OperationId> reconciler = simulation.newReconciler("test");
        String stale = "\"" + running().version() + "\"";
        while (running().state() != OperationState.WAITING_FOR_OPERATOR) {
            reconciler.runOnce();
            simulation.tick();
        }
        reconciler.stop();
        for (String command : List.of("/confirm", "/cancel")) {
            mvc.perform(as("operate", post(location + command)).header("If-Match", stale))
                    .andExpect(status().isPreconditionFailed())
                    .andExpect(jsonPath("$.code").value("stale-version"));
            mvc.perform(as("operate", post(location + command))
                            .header("If-Match", "\"" + running().version() + "\""))
                    .andExpect(status().isAccepted());
        }
    }

    private void requireIfMatch(String path, Revision current) throws Exception {
        mvc.perform(as("operate", post(path)).header("If-Match", "\"1000000\""))
                .andExpect(status().isPreconditionFailed())
                .andExpect(jsonPath("$.code").value("stale-version"))
                .andExpect(jsonPath("$.errors[0].field").value("If-Match"));
        assertThat(simulation.store.read(StateView::activeOperations)).isEmpty();
        mvc.perform(as("operate", post(path)).header("If-Match", "\"" + current + "\""))
                .andExpect(status().isAccepted());
    }

    private String start(String path) throws Exception {
        return Objects.requireNonNull(mvc.perform(as("operate", post(path)))
                .andExpect(status().isAccepted())
                .andReturn()
                .getResponse()
                .getHeader("Location"));
    }

    private Operation running() {
        return simulation.store.read(StateView::activeOperations).getFirst();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/api/v1/nodes/node-9/drain               | {}                                     | 404 | node-not-found      |",
                "/api/v1/clusters/none/rolling-restart    | {}                                     | 404 | cluster-not-found   |",
                "/api/v1/nodes/UPPER/drain                | {}                                     | 400 | malformed-request   | id",
                "/api/v1/nodes/node-1/drain               | {\"timeout\": 5}                       | 400 | invalid-value       | timeout",
                "/api/v1/nodes/node-1/drain               | {\"timeout\": \"-5s\"}                 | 422 | validation-failed   | timeout",
                "/api/v1/nodes/node-1/drain               | {\"why\": \"?\"}                       | 400 | unknown-field       | why",
                "/api/v1/nodes/node-1/drain               | {\"reason\": \"a\\u0000b\"}            | 422 | validation-failed   | reason",
                "/api/v1/clusters/shop/rolling-restart    | {\"maxUnavailable\": 0}                | 422 | validation-failed   | maxUnavailable",
                "/api/v1/clusters/shop/rolling-restart    | {\"maxUnavailable\": \"50%\"}          | 400 | invalid-value       | maxUnavailable",
                "/api/v1/clusters/shop/rolling-restart    | {\"nodes\": [\"node-1\", \"node-9\"]}  | 422 | validation-failed   | nodes[1]"
            })
    void rejectsInvalidRequestWithFieldAndCode(String path, String body, int status, String code, String field)
            throws Exception {
        var response = mvc.perform(as("operate", post(path))
                        .contentType(MediaType.APPLICATION_JSON)
                        .content(body))
                .andExpect(status().is(status))
                .andExpect(jsonPath("$.code").value(code));
        if (field != null) {
            response.andExpect(jsonPath("$.errors[0].field").value(field));
        }
        assertThat(simulation.store.read(StateView::activeOperations)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/api/v1/nodes/node-1/drain",
                "/api/v1/nodes/node-1/maintenance",
                "/api/v1/nodes/node-1/enable",
                "/api/v1/clusters/shop/rolling-restart",
                "/api/v1/operations/00000000-0000-0000-0000-000000000001/cancel",
                "/api/v1/operations/00000000-0000-0000-0000-000000000001/confirm"
            })
    void commandsRequireOperateScope(String path) throws Exception {
        mvc.perform(post(path)).andExpect(status().isUnauthorized());
        mvc.perform(as("read", post(path))).andExpect(status().isForbidden());
    }

    @Test
    void documentsPathsAndRejectsUnknownIdsAndCursors() throws Exception {
        mvc.perform(get("/v3/api-docs"))
                .andExpect(status().isOk())
                .andExpect(jsonPath("$.paths['/api/v1/clusters/{id}/rolling-restart'].post")
                        .exists())
                .andExpect(jsonPath("$.paths['/api/v1/operations/{id}/confirm'].post")
                        .exists());
        mvc.perform(as("read", get("/api/v1/operations/00000000-0000-0000-0000-00000000ffff")))
                .andExpect(status().isNotFound())
                .andExpect(jsonPath("$.code").value("operation-not-found"));
        mvc.perform(as("read", get("/api/v1/operations/no-uuid")))
                .andExpect(status().isBadRequest())
                .andExpect(jsonPath("$.errors[0].field").value("id"));
        mvc.perform(as("read", get("/api/v1/operations?after=x")))
                .andExpect(status().isBadRequest())
                .andExpect(jsonPath("$.errors[0].field").value("after"));
    }

    private static MockHttpServletRequestBuilder as(String scope, MockHttpServletRequestBuilder request) {
        return request.header("Authorization", "Bearer " + scope + "-token");
    }
}
