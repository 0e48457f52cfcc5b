package dev.holdfast.failover.primary;

import static org.hamcrest.Matchers.containsString;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.content;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import dev.holdfast.failover.agent.AgentClientFactory;
import dev.holdfast.failover.availability.AvailabilityRecorder;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.authentication.TokenDirectory;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.Controllers;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.reconciler.TestControllers;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.memory.InMemoryAvailabilityHistory;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.http.MediaType;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.bean.override.convention.TestBean;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.ResultActions;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;

/**
 * Base class for tests of the primary API, with security enabled, an in-memory store and fake agents. Requests are
 * carried out only when the test runs the reconciler, so every intermediate state can be inspected.
 */
@SpringBootTest(
        properties = "spring.autoconfigure.exclude="
                + "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration,"
                + "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration,"
                + "org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration")
@AutoConfigureMockMvc
@ActiveProfiles(FailoverApiTestBase.PROFILE)
@Import(FailoverApiTestBase.InMemoryStoreConfiguration.class)
@Tag("integration")
public abstract class FailoverApiTestBase {

    /** The Spring profile in which features replace their clients by fakes. */
    public static final String PROFILE = "fake-agents";

    public static final FakeClusters CLUSTERS = new FakeClusters();
    public static final AtomicInteger CLUSTER_COUNTER = new AtomicInteger();

    @TestConfiguration(proxyBeanMethods = false)
    public static class InMemoryStoreConfiguration {

        @Bean
        public InMemoryAvailabilityHistory history() {
            return new InMemoryAvailabilityHistory();
        }

        @Bean
        public InMemoryClusterStateStore store() {
            return CLUSTERS.store;
        }
    }

    @TestBean
    @SuppressWarnings("unused") // Spring reads the field and calls the method of the same name.
    private @Nullable AgentClientFactory agentClientFactory;

    public static AgentClientFactory agentClientFactory() {
        return CLUSTERS.agentClients;
    }

    @Autowired
    public MockMvc mvc;

    @Autowired
    private ClusterStateReplica replica;

    @Autowired
    public Controllers controllers;

    private Controller<ClusterId> reconciler;
    public ClusterId db;

    @DynamicPropertySource
    public static void tokens(DynamicPropertyRegistry registry) {
        List<String> scopes = List.of("read", "operate", "admin");
        for (int i = 0; i < scopes.size(); i++) {
            String scope = scopes.get(i);
            String prefix = "holdfast.access.tokens[" + i + "].";
            registry.add(prefix + "name", () -> "a-" + scope);
            registry.add(prefix + "sha256", () -> TokenDirectory.sha256(scope + "-token"));
            registry.add(prefix + "scopes", () -> scope);
        }
    }

    @BeforeEach
    public void declareCluster() {
        // Their writes would change the revision at any time, and tests assert that a rejected request leaves it alone.
        controllers.stop();
        db = CLUSTERS.declare("db" + CLUSTER_COUNTER.incrementAndGet());
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        reconciler = TestControllers.of(
                new ReconcilerRuntime(CLUSTERS.store, CLUSTERS.store, "test", System::nanoTime, registry),
                replica,
                (owner, state) -> new PrimaryReconciler(
                        owner,
                        state,
                        new FailoverClients(CLUSTERS.agentClients, CLUSTERS.web, Runnable::run),
                        new PrimaryTimings(Duration.ofMillis(20), Duration.ofSeconds(5), Duration.ofMillis(20)),
                        new FailoverMetrics(
                                registry, CLUSTERS.store, new AvailabilityRecorder(new InMemoryAvailabilityHistory())),
                        Optional.empty()));
    }

    /** Runs the other controllers in the background until the next test starts. */
    public void startControllers() {
        controllers.byName().forEach((name, controller) -> {
            if (!Set.of("primary", "spare").contains(name)) {
                controller.start();
            }
        });
    }

    @AfterEach
    public void deleteCluster() {
        reconciler.stop();
        CLUSTERS.delete(db);
    }

    public void assertRejected(String command, String body, String rejectionCode, String detail) throws Exception {
        postAs("operate", command, body)
                .andExpect(status().isConflict())
                .andExpect(content().contentType(MediaType.APPLICATION_PROBLEM_JSON))
                .andExpect(jsonPath("$.code").value("failover-rejected"))
                .andExpect(jsonPath("$.rejection").value(rejectionCode))
                .andExpect(jsonPath("$.detail", containsString(detail)));
    }

    public void awaitSteady() {
        reconcileUntil(() -> CLUSTERS.isFullyRecovered(db));
    }

    public void reconcileUntil(BooleanSupplier condition) {
        CLUSTERS.await(db, () -> {
            reconciler.runOnce();
            return condition.getAsBoolean();
        });
    }

    public ResultActions postAs(String scope, String command, String body) throws Exception {
        return mvc.perform(withBody(body, withScope(scope, post(path(command)))));
    }

    public ResultActions postWithIdempotencyKey(String key, String command, String body) throws Exception {
        return mvc.perform(
                withBody(body, withScope("operate", post(path(command)))).header("Idempotency-Key", key + "-" + db));
    }

    public static MockHttpServletRequestBuilder withBody(String body, MockHttpServletRequestBuilder request) {
        return body.isEmpty()
                ? request
                : request.contentType(MediaType.APPLICATION_JSON).content(body);
    }

    public String path(String suffix) {
        return "/api/v1/clusters/" + db + suffix;
    }

    public String etag() {
        return "\"" + CLUSTERS.primary(db).version() + "\"";
    }

    public static Revision revision() {
        return CLUSTERS.store.read(StateView::revision);
    }

    public static MockHttpServletRequestBuilder withScope(String scope, MockHttpServletRequestBuilder request) {
        return request.header("Authorization", "Bearer " + scope + "-token");
    }
}
