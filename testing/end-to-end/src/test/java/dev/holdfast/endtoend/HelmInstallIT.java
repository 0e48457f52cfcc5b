package dev.holdfast.endtoend;

import static dev.holdfast.endtoend.Installation.TIMEOUT;
import static dev.holdfast.endtoend.TestNamespace.RELEASE;
import static dev.holdfast.endtoend.TestNamespace.RESOURCES;
import static dev.holdfast.endtoend.TestNamespace.WAIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import tools.jackson.databind.JsonNode;

/** Takes one release of the chart through its life cycle. The tests build on one another. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HelmInstallIT {

    private static final String VALUES = " -f " + RESOURCES + "values.yaml --set tls.controlHosts={$NODE}";
    private static final String SERVERS =
            " -l 'app.kubernetes.io/name=holdfast,app.kubernetes.io/component notin (test,release)'";

    private TestNamespace namespace;
    private Shell shell;

    @BeforeAll
    void createNamespace() throws Exception {
        namespace = TestNamespace.create("test");
        shell = namespace.shell();
        namespace.apply("sample-nodes.yaml", "");
    }

    @AfterAll
    void deleteNamespace() throws Exception {
        if (namespace != null) {
            namespace.delete();
        }
    }

    @Test
    @Order(1)
    void installsWithOnlyTheImageLocation() throws Exception {
        shell.run("helm install" + RELEASE + WAIT);

        assertThat(shell.run("helm test holdfast --logs")).contains("ok: GET /api/v1/regions/default");
    }

    @Test
    @Order(2)
    void addsDeclaredClusters() throws Exception {
        shell.run("helm upgrade" + RELEASE + VALUES + WAIT);

        assertThat(shell.run("helm test holdfast --logs")).contains("ok: committed to db");
        assertGatewayIsConfined();
    }

    /** Helm 4.2.0's --dry-run=server accepts objects that the API server rejects, so kubectl validates them. */
    @Test
    @Order(3)
    void apiServerAcceptsTheProductionValues() throws Exception {
        shell.run("helm template production helm/holdfast -f helm/holdfast/values-production.yaml --skip-tests"
                + " --set serviceMonitor.enabled=false,prometheusRule.enabled=false,tls.issuer=helm,tls.issuerRef=null"
                + " --set ingress.traffic.enabled=true,ingress.traffic.hosts={shop.example}"
                + " --set kubernetes.region=default,kubernetes.deployments=true,kubernetes.publication=true"
                + " --set kubernetes.configMapImport=settings"
                + " | kubectl create --dry-run=server --validate=strict --warnings-as-errors -f -");
    }

    @Test
    @Order(4)
    void scalesGatewaysAndDrainsANode() throws Throwable {
        Installation installation = Installation.in(namespace);
        installation.underLoad("scale and drain", () -> {
            List<String> before = pods();
            shell.run("helm upgrade" + RELEASE + VALUES + WAIT + " --set gateway.replicas=2");
            assertThat(pods()).containsAll(before).hasSize(before.size() + 1);

            // Only the new gateway has a slow request in flight, so the drain waits only if it discovered that gateway.
            String gateway = kubectl("get pods -l app.kubernetes.io/component=gateway -o name"
                    + " --sort-by=.metadata.creationTimestamp | tail -n 1");
            String node = kubectl("exec " + gateway + " -- bash -c 'curl -sN localhost:8080/slow?ms=8000 &>/tmp/slow &"
                    + " until grep begins /tmp/slow; do sleep 0.1; done' | cut -d' ' -f1");
            installation
                    .control()
                    .awaitSuccess(installation.control().post("/api/v1/nodes/" + node + "/drain"), TIMEOUT);
            assertThat(kubectl("exec " + gateway + " -- cat /tmp/slow")).contains(node + " ends");
            installation
                    .control()
                    .awaitSuccess(installation.control().post("/api/v1/nodes/" + node + "/enable"), TIMEOUT);
        });
    }

    @Test
    @Order(5)
    void switchesOverBeforeThePrimaryPodTerminates() throws Throwable {
        deletePrimaryPod();
    }

    private void deletePrimaryPod() throws Throwable {
        Installation installation = Installation.in(namespace);
        String primary = installation.database().primaryNode();

        installation.underLoad("delete primary", () -> kubectl("delete pod holdfast-pg-" + primary));

        JsonNode report = installation.database().latestReport();
        assertThat(report.path("kind").asString()).isEqualTo("SWITCHOVER");
        assertThat(report.path("formerPrimary").asString()).isEqualTo(primary);
    }

    @Test
    @Order(6)
    void survivesForcedDeletionOfThePrimaryPod() throws Throwable {
        Installation installation = Installation.in(namespace);
        String primary = installation.database().primaryNode();
        long epoch = installation.database().epoch();

        installation.underLoad("force-delete primary", () -> {
            kubectl("delete pod --force --grace-period=0 holdfast-pg-" + primary);
            // The switchover may be aborted when the pod dies, in which case the replacement pod resumes as the
            // primary.
            await().atMost(TIMEOUT).until(() -> installation.database().epoch() > epoch);
        });
    }

    @Test
    @Order(7)
    void replacesEveryPodInAnUpgrade() throws Throwable {
        Installation.in(namespace).underLoad("upgrade", () -> {
            List<String> before = pods();
            shell.run("helm upgrade" + RELEASE + VALUES + WAIT + " --set gateway.replicas=2,pod.annotations.rollout=b");
            await().atMost(TIMEOUT)
                    .pollInterval(Duration.ofSeconds(2))
                    .untilAsserted(
                            () -> assertThat(pods()).hasSameSizeAs(before).doesNotContainAnyElementsOf(before));
        });
    }

    @Test
    @Order(8)
    void restartsAndFailsOverWhileTheApiServerIsDown() throws Throwable {
        shell.require(
                "test -n \"$HOLDFAST_TEST_STOP_API_SERVER\" && test -n \"$HOLDFAST_TEST_START_API_SERVER\"",
                "Set HOLDFAST_TEST_STOP_API_SERVER and HOLDFAST_TEST_START_API_SERVER; see docs/guides/testing-installations.md");
        Installation installation = Installation.in(namespace);
        String primary = installation.database().primaryNode();

        installation.underLoad("API server outage", () -> {
            // The only failover-service restarts first, so the failover proves that it starts without the API server.
            duringOutage("deployment/holdfast-failover", "kill 1");
            duringOutage("holdfast-pg-" + primary, "sleep 3; kill -KILL -1");
            shell.run("eval \"$HOLDFAST_TEST_STOP_API_SERVER\"");
            try {
                installation.database().awaitPrimaryReplaced(primary, TIMEOUT);
                installation.awaitHealthy();
                assertThat(shell.attempt("kubectl get --raw /readyz --request-timeout 2s")
                                .status())
                        .isNotZero();
            } finally {
                shell.run("eval \"$HOLDFAST_TEST_START_API_SERVER\"");
            }
        });

        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(kubectl(
                                "get pods -l app.kubernetes.io/component=failover -o jsonpath={..restartCount}"))
                        .isEqualTo("1"));
    }

    @Test
    @Order(9)
    void findsItsDataAfterUninstallAndReinstall() throws Exception {
        Installation first = Installation.in(namespace);
        String rows = first.checksum();
        String failover = first.database().latestReport().path("id").asString();
        namespace.printLogs();

        shell.run("helm uninstall holdfast --wait --cascade foreground");
        assertThat(pods()).isEmpty();
        assertThat(kubectl("get pvc -o name").lines()).hasSize(4);
        // The ConfigMap import cannot be enabled earlier, because it makes startup depend on the API server.
        kubectl("create configmap settings --from-literal holdfast.health.observer.location=imported");
        shell.run("helm install" + RELEASE + VALUES + WAIT + " --set kubernetes.configMapImport=settings");

        Installation second = Installation.in(namespace);
        second.awaitHealthy();
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(
                                second.control().get("/api/v1/observers").findValuesAsString("location"))
                        .containsExactly("imported"));
        assertThat(second.password()).isEqualTo(first.password());
        assertThat(second.checksum()).isEqualTo(rows);
        assertThat(second.control()
                        .get("/api/v1/failovers/" + failover)
                        .path("state")
                        .asString())
                .isEqualTo("COMPLETED");
    }

    /** Two rotations replace everything that was valid before, so the final switchover needs only new credentials. */
    @Test
    @Order(10)
    void rotatesTokensAndCertificatesWithoutRestarts() throws Throwable {
        String firstToken = secret("auth", "admin-token");
        String firstAuthorities = secret("tls-gateway", "ca.crt");
        List<String> before = pods();
        for (int revision : List.of(2, 3)) {
            Installation installation = Installation.in(namespace);
            long epoch = installation.database().epoch();
            installation.underLoad("rotation " + revision, () -> rotate(revision));
            assertThat(installation.database().epoch()).isEqualTo(epoch);
        }
        String authorities = secret("tls-gateway", "ca.crt");
        ControlApi outdated = namespace.control(firstToken, authorities);
        assertThatThrownBy(() -> outdated.get("/api/v1/regions")).hasMessageContaining("401");
        ControlApi distrustful = namespace.control(secret("auth", "admin-token"), firstAuthorities);
        assertThatThrownBy(() -> distrustful.get("/api/v1/regions")).isInstanceOf(SSLHandshakeException.class);

        assertThat(kubectl("exec deployment/holdfast-gateway -- env HOLDFAST_TOKEN=" + secret("auth", "read-token")
                        + " holdfast status"))
                .contains("db-0");
        assertThat(pods()).containsExactlyElementsOf(before);
        deletePrimaryPod();
        // The test pod connects to the new primary through the gateway, with sslmode=verify-full.
        assertThat(shell.run("helm test holdfast --logs")).contains("ok: committed to db");
    }

    @Test
    @Order(11)
    void protectsTheStoreKeyAndTheOverlapOfRotations() throws Exception {
        for (String value : List.of("auth.revision", "tls.revision")) {
            assertThat(shell.attempt("helm upgrade" + RELEASE + " --reuse-values --set " + value + "=5")
                            .errors())
                    .contains(value + " must");
        }
        String keys = "0123456789abcdef".repeat(4) + "," + secret("store-keys", "store-encryption-keys");
        kubectl("patch secret holdfast-store-keys -p '{\"stringData\": {\"store-encryption-keys\": \"" + keys
                + "\"}}'");

        shell.run("helm rollback holdfast" + WAIT);

        assertThat(secret("store-keys", "store-encryption-keys")).isEqualTo(keys);
    }

    /** Needs only the first test. */
    @Test
    @Order(12)
    void movesToAHighlyAvailableStoreThatSurvivesTheLossOfItsPrimary() throws Exception {
        String upgrade = "helm upgrade" + RELEASE + WAIT + " --reuse-values --set store.highlyAvailable=true"
                + ",failover.replicas=2,gateway.controlService.type=NodePort,tls.controlHosts={$NODE}";
        assertThat(shell.attempt(upgrade).errors()).contains("does not move the data");
        shell.run(upgrade + ",confirmRemovals={holdfast-store}");
        assertThat(kubectl("get statefulset holdfast-store --ignore-not-found")).isEmpty();
        ControlApi control = namespace.control();
        String formerPrimary = awaitRedundantStore(control).path("primary").asString();
        control.put("/api/v1/regions/kept", "{\"zones\": [\"a\"]}");

        kubectl("delete pod holdfast-" + formerPrimary.replace("store", "store-ha"));

        JsonNode store = awaitRedundantStore(control);
        assertThat(store.path("primary").asString()).isNotEqualTo(formerPrimary);
        assertThat(store.findValuesAsString("type")).containsOnlyOnce("CLUSTER_BOOTSTRAPPED");
        assertThat(control.get("/api/v1/regions/kept").path("spec").has("zones"))
                .isTrue();
        shell.run(upgrade + " --set-json confirmRemovals=[]");
        assertThat(kubectl("get configmap holdfast-store-record -o jsonpath={.data.record}"))
                .contains("FAILOVER_STARTED");
    }

    /** Needs only the first test. */
    @Test
    @Order(13)
    void rollsBackReleasesThatFailRequestsOrCrash() throws Exception {
        shell.run("helm upgrade" + RELEASE + WAIT
                + " --reuse-values --set kubernetes.region=default,kubernetes.deployments=true"
                + ",gateway.service.type=NodePort,gateway.controlService.type=NodePort,tls.controlHosts={$NODE}");
        ControlApi control = namespace.control();
        DeploymentControl deployments = new DeploymentControl(control);
        await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> control.put("/api/v1/clusters/shop", """
                {"routes": [{"pathPrefix": "/shop"}], "check": {"type": "HTTP", "path": "/health"}, "drainTimeout": "2s"}"""));
        control.put("/api/v1/applications/shop", "{\"regions\": {\"default\": {\"nodes\": 2}}}");
        String shop = namespace.gateway() + "/shop";

        try (OpenLoopLoad load = OpenLoopLoad.start(shop, 50)) {
            deployments.awaitState(
                    deployments.deploy("shop", sampleRelease("none"), "{\"bakeTime\": \"0s\"}"), "SUCCEEDED");

            JsonNode failing = deployments.awaitState(deployments.deploy("shop", sampleRelease("500"), "{}"), "FAILED");
            assertThat(failing.path("outcome").asString()).contains("responses were errors");

            Instant rolledBack = Instant.now();
            String crashing = deployments.deploy("shop", sampleRelease("none"), "{}");
            deployments.awaitPhase(crashing, "default", "BAKING");
            kubectl("exec deployment/" + crashing + " -- bash -c 'kill 1'");
            assertThat(deployments
                            .awaitState(crashing, "FAILED")
                            .path("outcome")
                            .asString())
                    .contains("restarted");
            assertThat(load.stop().errors())
                    .noneMatch(error -> error.scheduledAt().isAfter(rolledBack));
        }
    }

    /** @param fault the status of every response, or {@code none} */
    private String sampleRelease(String fault) throws Exception {
        String image = shell.run("echo $HOLDFAST_TEST_REGISTRY/sample-node:$TAG");
        return """
                {"version": "%s", "environment": {"FAULT": "%s"},
                 "container": {"image": "%s", "args": ["sample", "default", "8080"], "port": 8080, "runAsUser": 10001}}""".formatted(fault, fault, image);
    }

    private static JsonNode awaitRedundantStore(ControlApi control) {
        return await().atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions()
                .until(
                        () -> control.get("/api/v1/store"),
                        store -> store.path("problems").isEmpty()
                                && store.at("/guaranteed/standbys").size() == 2);
    }

    /** Rotates, and waits until the four services and the three agents have reloaded their certificates. */
    private void rotate(int revision) throws Exception {
        shell.run("helm upgrade" + RELEASE + WAIT
                + " --reuse-values --set auth.revision=%d,tls.revision=%d".formatted(revision, revision));
        // A change to a pod makes the kubelet refresh its volumes, which would otherwise take up to 90 s.
        kubectl("annotate pods --overwrite rotation=" + revision + SERVERS);
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(
                        () -> assertThat(kubectl("logs --tail -1" + SERVERS).lines())
                                .filteredOn(line -> line.contains("Reloaded the SSL bundle internal"))
                                .hasSize(7 * (revision - 1)));
    }

    private void assertGatewayIsConfined() throws Exception {
        String gateway = "exec deployment/holdfast-gateway -- bash -c ";
        assertThat(kubectl(gateway + "'env; cat /etc/holdfast/*/*'"))
                .contains(secret("auth", "gateway-token"), secret("tls-gateway", "tls.key"))
                .doesNotContain(
                        "HOLDFAST_STORE",
                        secret("auth", "store-password"),
                        secret("auth", "service-token"),
                        secret("store-keys", "store-encryption-keys"),
                        secret("tls-failover", "tls.key"));
        String curl = gateway + "'cd /etc/holdfast/tls; curl -sS --cacert ca.crt"
                + " -H \"Authorization: Bearer $(<../tokens/token)\" ";
        String certificate = "--cert tls.crt --key tls.key ";
        String region = "-X PUT https://holdfast-region." + namespace.name() + ".svc:9101/api/v1/regions/other'";
        String agent = "-X POST https://holdfast-pg-db-0." + namespace.name() + ".svc:9401/api/v1/agent/commands'";
        assertThat(kubectl(curl + certificate + region)).contains("requires a token with the scope admin");
        assertThat(kubectl(curl + certificate + agent)).contains("Send a valid token");
        assertThat(kubectl(curl + agent)).contains("requires a client certificate");
    }

    /** Leaves a process in the pod that runs the command once the API server is unreachable. */
    private void duringOutage(String pod, String command) throws Exception {
        kubectl("exec " + pod + " -- bash -c '(while curl -ksm 5 https://kubernetes.default.svc; do sleep 0.5; done; "
                + command + ") &>/dev/null &'");
    }

    private String secret(String name, String key) throws Exception {
        return namespace.secret(name, key);
    }

    /** Returns the UIDs of the release's long-running pods. */
    private List<String> pods() throws Exception {
        return kubectl("get pods --no-headers -o custom-columns=:metadata.uid" + SERVERS)
                .lines()
                .toList();
    }

    private String kubectl(String arguments) throws Exception {
        return namespace.kubectl(arguments);
    }
}
