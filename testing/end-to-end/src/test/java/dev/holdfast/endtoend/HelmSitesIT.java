package dev.holdfast.endtoend;

import static dev.holdfast.endtoend.Installation.TIMEOUT;
import static dev.holdfast.endtoend.TestNamespace.RELEASE;
import static dev.holdfast.endtoend.TestNamespace.RESOURCES;
import static dev.holdfast.endtoend.TestNamespace.WAIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Follows docs/guides/several-kubernetes-clusters.md, with a namespace for each Kubernetes cluster. No release has a
 * permission outside its own namespace. The tests build on one another.
 */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HelmSitesIT {

    private static final Duration INSTALLATION_TIMEOUT = Duration.ofMinutes(10);

    private final List<TestNamespace> namespaces = new ArrayList<>();
    private TestNamespace west;
    private TestNamespace east;
    private TestNamespace witness;
    private TestNamespace clients;
    private ControlApi control;
    private ShopPod shop;

    @BeforeAll
    void install(@TempDir Path secrets) throws Exception {
        west = create("west");
        west.shell()
                .require(
                        "test -n \"$HOLDFAST_TEST_ETCD_IMAGE\"",
                        "Set HOLDFAST_TEST_ETCD_IMAGE; see docs/guides/testing-installations.md");
        east = create("east");
        witness = create("witness");
        clients = create("shop");
        west.shell().run("""
                deploy/generate-secrets %1$s/credentials
                cd %1$s
                openssl rand -hex 24 >credentials/postgres-password
                openssl rand -hex 24 >credentials/shop-password
                openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 7300 -subj '/CN=Holdfast CA' \\
                  -addext keyUsage=critical,keyCertSign -keyout ca.key -out ca.crt""".formatted(secrets));
        for (TestNamespace site : List.of(west, east, witness)) {
            site.kubectl("create secret generic holdfast-credentials --from-file " + secrets + "/credentials");
            site.kubectl(
                    "create secret tls holdfast-authority --cert %1$s/ca.crt --key %1$s/ca.key".formatted(secrets));
            apply(site, "");
        }
        for (TestNamespace region : List.of(west, east)) {
            region.apply(
                    "sample-nodes.yaml", "s/name: web$/name: web-" + idOf(region) + "/; s/replicas: 2/replicas: 1/");
        }
        for (TestNamespace region : List.of(west, east)) {
            region.kubectl(
                    "wait --for condition=InEffect --timeout %dm deployment -l app.kubernetes.io/component=release"
                            .formatted(INSTALLATION_TIMEOUT.toMinutes()));
        }
        control = east.control(east.secret("credentials", "admin-token"), east.secret("tls-gateway", "ca.crt"));
        shop = ShopPod.start(clients, "holdfast-app-db-shop");
    }

    @AfterAll
    void deleteNamespaces() throws Exception {
        for (TestNamespace namespace : namespaces) {
            namespace.delete();
        }
    }

    @Test
    @Order(1)
    void threeReleasesFormOneInstallation() throws Exception {
        awaitRedundancy();

        assertThat(control.get("/api/v1/observers").findValuesAsString("id"))
                .containsExactlyInAnyOrder("west-0", "east-0", "witness-0");
        assertThat(east.shell().run("helm test holdfast --logs")).contains("ok: committed to db");
    }

    @Test
    @Order(2)
    void movesWritesAndRequestsWhenThePrimarysRegionStops() throws Throwable {
        DatabaseControl database = new DatabaseControl(control);
        moveToWest(DatabaseControl.CLUSTER + "/primary", DatabaseControl.CLUSTER + "/switchover", "db-west-0");
        moveToWest("/api/v1/store", "/api/v1/store/switchover", "store-west-0");
        String gateway = east.gateway();
        eventually().until(() -> Http.get(gateway + "/").body().contains("web-west"));
        String primary = database.primaryNode();
        assertThat(primary).as("the primary before the fault").startsWith("db-west");

        try (OpenLoopLoad load = OpenLoopLoad.start(gateway, 20)) {
            // The retry budget follows the requests of the last 10 s.
            load.runFor(Duration.ofSeconds(10));
            shop.during("region loss", () -> {
                // Frozen servers cannot hand over their roles when their pods are deleted.
                west.shell()
                        .run(
                                "for pod in pg-db-0 pg-db-1 store-ha-0; do"
                                        + " kubectl -n $HELM_NAMESPACE exec holdfast-$pod -- bash -c 'kill -STOP -1' & done; wait");
                west.kubectl("scale deployments,statefulsets --all --replicas 0");
                west.kubectl("delete pods --all --force --grace-period 0");
                eventually().until(() -> database.primaryNode().startsWith("db-east"));
            });
            eventually().until(() -> Http.get(gateway + "/").body().contains("web-east"));
            LoadReport requests = load.stop();
            System.out.println("region loss: " + requests);
            assertThat(requests.errors()).isEmpty();
        }
        JsonNode report = database.latestReport();
        assertThat(report.path("kind").asString()).isNotEqualTo("SWITCHOVER");
        assertThat(report.path("formerPrimary").asString()).isEqualTo(primary);
    }

    @Test
    @Order(3)
    void regionRejoins() throws Throwable {
        shop.during("rejoin", () -> {
            west.kubectl("scale statefulset web-west --replicas 1");
            apply(west, " --force-conflicts" + WAIT);
            awaitRedundancy();
        });
    }

    private void moveToWest(String status, String switchover, String node) throws Exception {
        if (!control.get(status).path("primary").asString().contains("west")) {
            control.post(switchover, "{\"target\": \"" + node + "\"}");
            eventually().until(() -> control.get(status).path("primary").asString(), node::equals);
            awaitRedundancy();
        }
    }

    /** Waits until both databases have two synchronous standbys in other sites, and all six nodes are healthy. */
    private void awaitRedundancy() {
        new DatabaseControl(control).awaitHealthy(INSTALLATION_TIMEOUT);
        eventually().untilAsserted(() -> {
            JsonNode store = control.get("/api/v1/store");
            assertThat(store.path("problems")).isEmpty();
            assertThat(store.at("/guaranteed/standbys")).hasSize(2);
            assertThat(control.get("/api/v1/nodes").path("items"))
                    .hasSize(6)
                    .allMatch(node -> node.at("/status/health").asString().equals("HEALTHY"));
        });
    }

    private void apply(TestNamespace site, String options) throws Exception {
        StringBuilder values = new StringBuilder("site=" + idOf(site));
        for (TestNamespace each : List.of(west, east, witness)) {
            values.append(",sites.%s.namespace=%s".formatted(idOf(each), each.name()));
        }
        if (!site.equals(witness)) {
            values.append(",kubernetes.region=").append(idOf(site));
        }
        String secretCopy = site.equals(east) ? clients.name() : site.name();
        site.shell()
                .run("helm upgrade --install" + RELEASE + " -f helm/holdfast/values-sites.yaml -f " + RESOURCES
                        + "sites.yaml --set " + values
                        + ",store.etcd.image=$HOLDFAST_TEST_ETCD_IMAGE,tls.controlHosts={$NODE}"
                        + " --set postgresClusters.db.applications.shop.namespaces={" + secretCopy + "}" + options);
    }

    private TestNamespace create(String purpose) throws Exception {
        namespaces.add(TestNamespace.create(purpose));
        return namespaces.getLast();
    }

    private static String idOf(TestNamespace site) {
        return site.name().split("-", -1)[1];
    }

    private static ConditionFactory eventually() {
        return await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions();
    }
}
