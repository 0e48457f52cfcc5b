package dev.holdfast.region;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import dev.holdfast.region.model.deployment.Host;
import dev.holdfast.region.model.deployment.Instance;
import dev.holdfast.region.store.RegionResources;
import dev.holdfast.region.store.Workloads;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

/** Base class for API tests. Provides an empty topology and request helpers. */
@SpringBootTest
@AutoConfigureMockMvc
@WithInMemoryStore
@Tag("integration")
public abstract class ApiTest {

    protected static final String EU = """
            {"displayName": "Europe", "zones": ["a", "b"]}""";

    protected static final String SHOP = """
            {
              "routes": [{"host": "shop.example.com"}],
              "nodes": [
                {"id": "shop-1", "region": "eu", "zone": "a", "address": "10.0.0.1:8080"},
                {"id": "shop-2", "region": "eu", "zone": "b", "address": "10.0.0.2:8080", "weight": 2}
              ]
            }""";

    /** Its primary is {@code pg-1} after it has been {@linkplain #bootstrapPrimary bootstrapped}. */
    protected static final String ORDERS = """
            {
              "type": "POSTGRESQL", "listeners": {"readWrite": 5000},
              "nodes": [
                {"id": "pg-1", "region": "eu", "zone": "a", "address": "10.0.0.1:5432", "agent": "10.0.0.1:8008"},
                {"id": "pg-2", "region": "eu", "zone": "b", "address": "10.0.0.2:5432", "agent": "10.0.0.2:8008"},
                {"id": "pg-3", "region": "eu", "zone": "b", "address": "10.0.0.3:5432", "agent": "10.0.0.3:8008"}
              ]
            }""";

    @Autowired
    protected InMemoryClusterStateStore store;

    @Autowired
    protected MockMvcTester mvc;

    @BeforeEach
    void clearTopology() {
        store.change(change -> {
            change.record(JournalEntry.of(EventType.CLUSTER_DELETED, "test", "test reset"));
            change.clusters().stream().map(Cluster::id).forEach(change::delete);
            change.resources(RegionResources.INSTANCE).stream()
                    .map(Instance::node)
                    .forEach(node -> change.delete(RegionResources.INSTANCE, node));
            change.resources(RegionResources.HOST).stream()
                    .map(Host::id)
                    .forEach(host -> Workloads.deleteHost(change, host));
            change.regions().stream().map(Region::id).forEach(change::delete);
            change.resources(RegionResources.SAFETY_RULE).stream()
                    .forEach(rule -> change.delete(RegionResources.SAFETY_RULE, rule.id()));
            return true;
        });
    }

    protected MockMvcTester.MockMvcRequestBuilder call(HttpMethod method, String path) {
        return mvc.method(method).uri(path).header("Authorization", "Bearer admin-token");
    }

    protected MvcTestResult get(String path) {
        return call(HttpMethod.GET, path).exchange();
    }

    protected MockMvcTester.MockMvcRequestBuilder put(String path, String json) {
        return call(HttpMethod.PUT, path)
                .contentType(MediaType.APPLICATION_JSON)
                .content(json.getBytes(UTF_8));
    }

    protected MockMvcTester.MockMvcRequestBuilder putYaml(String path, String yaml) {
        return call(HttpMethod.PUT, path)
                .contentType(MediaType.APPLICATION_YAML)
                .content(yaml.getBytes(UTF_8));
    }

    protected MockMvcTester.MockMvcRequestBuilder patch(String path, String patch) {
        return call(HttpMethod.PATCH, path)
                .contentType("application/merge-patch+json")
                .content(patch.getBytes(UTF_8));
    }

    protected MockMvcTester.MockMvcRequestBuilder delete(String path) {
        return call(HttpMethod.DELETE, path);
    }

    /** Declares the region eu and the cluster shop with two nodes. */
    protected void declareShop() {
        expectSuccess(put("/api/v1/regions/eu", EU));
        expectSuccess(put("/api/v1/clusters/shop", SHOP));
    }

    /** Declares the cluster orders in the region eu, with a primary and two standbys. */
    protected void declareOrders() {
        expectSuccess(put("/api/v1/clusters/orders?force=true&reason=reset&confirm=orders", ORDERS));
        bootstrapPrimary(store);
    }

    /** Makes {@code pg-1} the primary of the cluster orders unless it has one. */
    static void bootstrapPrimary(ClusterStateStore store) {
        ClusterId orders = new ClusterId("orders");
        store.change(change -> {
            if (change.primary(orders).isPresent()) {
                return false;
            }
            change.record(JournalEntry.of(EventType.CLUSTER_BOOTSTRAPPED, "test", "bootstrapped")
                    .about(orders));
            SyncQuorum desired = new SyncQuorum(1, Set.of(new NodeId("pg-2")));
            change.put(new ClusterPrimary(
                    orders,
                    PrimaryRecord.initial(new NodeId("pg-1"), 1, desired, change.now()),
                    Optional.empty(),
                    Revision.NONE));
            return true;
        });
    }

    protected static MvcTestResult expectSuccess(MockMvcTester.MockMvcRequestBuilder request) {
        MvcTestResult result = request.exchange();
        if (result.getResponse().getStatus() >= 300) {
            throw new AssertionError(result.getResponse().getStatus() + " " + body(result));
        }
        return result;
    }

    /** Asserts that the response is a problem with this status, code and field, and returns it. */
    protected static MvcTestResult expectProblem(
            MockMvcTester.MockMvcRequestBuilder request, int status, String code, @Nullable String field) {
        MvcTestResult result = request.exchange();
        assertThat(result.getResponse().getStatus()).as(body(result)).isEqualTo(status);
        assertThat(result).hasContentType(MediaType.APPLICATION_PROBLEM_JSON);
        assertThat(result).bodyJson().extractingPath("$.code").isEqualTo(code);
        if (field != null) {
            assertThat(result)
                    .bodyJson()
                    .extractingPath("$.errors[*].field")
                    .asArray()
                    .contains(field);
        }
        return result;
    }

    protected static String body(MvcTestResult result) {
        return new String(result.getResponse().getContentAsByteArray(), UTF_8);
    }

    protected static String etag(MvcTestResult result) {
        return String.valueOf(result.getResponse().getHeader("ETag"));
    }

    protected Revision revision() {
        return store.read(StateView::revision);
    }

    protected JournalEvent lastEvent() {
        return store.read(view -> view.journal(JournalFilter.ALL, Optional.empty(), 1))
                .getFirst();
    }

    protected Node node(String id) {
        return store.<Optional<Node>>read(view -> view.node(new NodeId(id))).orElseThrow();
    }

    /** Stores a quorum verdict for the node. */
    protected void setVerdict(String id, HealthStatus status, long incarnation) {
        store.change(change -> {
            Node node = change.node(new NodeId(id)).orElseThrow();
            change.record(JournalEntry.of(EventType.NODE_BECAME_HEALTHY, "test", "judged")
                    .about(node.cluster(), node.id()));
            Revision version = change.health(node.id()).map(NodeHealth::version).orElse(Revision.NONE);
            return change.put(new NodeHealth(
                    node.id(), status, Optional.of(status), incarnation, change.now(), "2 of 3 agree", version, false));
        });
    }

    /** Marks the node as synchronized. */
    protected void markSynchronized(String id, long incarnation) {
        store.change(change -> {
            Node node = change.node(new NodeId(id)).orElseThrow();
            change.record(JournalEntry.of(EventType.NODE_SYNCHRONIZED, "test", "joined")
                    .about(node.cluster(), node.id()));
            return change.put(node.withSynchronizedIn(Optional.of(incarnation)));
        });
    }
}
