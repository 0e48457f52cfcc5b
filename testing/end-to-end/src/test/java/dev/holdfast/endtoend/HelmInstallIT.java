package dev.holdfast.endtoend;

import static dev.holdfast.endtoend.Installation.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import tools.jackson.databind.JsonNode;

/**
 * Takes one release of the chart through its life cycle, in a new namespace of the current kubeconfig's cluster that
 * enforces the restricted Pod Security profile. The tests build on one another. See docs/guides/testing-installations.md.
 */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HelmInstallIT {

    private static final String RESOURCES = "testing/end-to-end/src/test/resources/helm/";
    private static final String RELEASE = " holdfast helm/holdfast --set image.registry=$HOLDFAST_TEST_REGISTRY";
    private static final String VALUES = " -f " + RESOURCES + "values.yaml --set tls.controlHosts={$NODE}"
            + " --set postgresClusters.db.applications.shop.namespaces={$HELM_NAMESPACE-shop}";
    private static final String WAIT = " --wait --wait-for-jobs --timeout 6m";
    private static final String SERVERS =
            " -l 'app.kubernetes.io/name=holdfast,app.kubernetes.io/component notin (test,declare)'";

    private final String namespace =
            "holdfast-test-" + UUID.randomUUID().toString().substring(0, 8);
    private Shell shell = new Shell(Map.of());
    private String host;
    private boolean namespaceCreated;

    @BeforeAll
    void createNamespace() throws Exception {
        shell.require(
                "test -n \"$HOLDFAST_TEST_REGISTRY\" && helm version && kubectl version",
                "Install helm and kubectl, and set HOLDFAST_TEST_REGISTRY; see docs/guides/testing-installations.md");
        host = kubectl("get nodes -o jsonpath='{.items[0].status.addresses[?(@.type==\"InternalIP\")].address}'"
                + " | cut -d' ' -f1");
        shell = new Shell(Map.of("HELM_NAMESPACE", namespace, "NODE", host));
        kubectl("create namespace " + namespace);
        namespaceCreated = true;
        kubectl("create namespace " + namespace + "-shop");
        kubectl("label namespace " + namespace + " pod-security.kubernetes.io/enforce=restricted");
        shell.run("tag=$(sed -n 's/^appVersion: //p' helm/holdfast/Chart.yaml);"
                + " sed \"s,SAMPLE_IMAGE,$HOLDFAST_TEST_REGISTRY/sample-node:$tag,\" " + RESOURCES + "sample-nodes.yaml"
                + " | kubectl -n " + namespace + " apply -f -");
    }

    @AfterAll
    void deleteNamespace() throws Exception {
        if (namespaceCreated) {
            printLogs();
            kubectl("delete namespace --wait=false --ignore-not-found " + namespace + " " + namespace + "-shop");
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
        shell.run("tag=$(sed -n 's/^appVersion: //p' helm/holdfast/Chart.yaml);"
                + " sed \"s,AGENT_IMAGE,$HOLDFAST_TEST_REGISTRY/node-agent:$tag,\" " + RESOURCES + "sql-client.yaml"
                + " | kubectl -n $HELM_NAMESPACE-shop apply -f -"
                + " && kubectl -n $HELM_NAMESPACE-shop wait --for condition=Ready --timeout 2m pod/shop");
        assertThat(queryAsApplication(
                        "CREATE TABLE orders AS SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()"))
                .isEqualTo("SELECT 1");
    }

    /** Connects from another namespace with only the application's Secret. */
    private String queryAsApplication(String sql) throws Exception {
        return shell.run("kubectl -n $HELM_NAMESPACE-shop exec shop --"
                + " sh -c 'psql -XAt \"$(cat /run/secrets/postgresql/shop/uri)\" -c \"" + sql + "\"'");
    }

    @Test
    @Order(3)
    void succeedsOnlyWhenParametersAreInEffect() throws Throwable {
        String upgrade = "helm upgrade" + RELEASE + VALUES + WAIT + " --set postgresClusters.db.postgresql.parameters.";
        String logs = "logs --tail -1 -l app.kubernetes.io/component=declare";
        Installation installation = connect();

        installation.underLoad("parameters", () -> {
            assertThat(shell.attempt(upgrade + "work_mem=16mb,clusters.old.drainTimeout=1s")
                            .status())
                    .isNotZero();
            assertThat(kubectl(logs)).contains("cluster/old created", "work_mem");

            shell.run(upgrade + "shared_buffers=8192");
            assertThat(kubectl(logs)).contains("cluster/old pruned");
            assertThat(installation.query("SHOW shared_buffers")).isEqualTo("64MB");
            shell.run("helm upgrade" + RELEASE + VALUES + WAIT);
        });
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
        Installation installation = connect();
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
        Installation installation = connect();
        String primary = installation.database().primaryNode();

        installation.underLoad("delete primary", () -> kubectl("delete pod holdfast-pg-" + primary));

        JsonNode report = installation.database().latestReport();
        assertThat(report.path("kind").asString()).isEqualTo("SWITCHOVER");
        assertThat(report.path("formerPrimary").asString()).isEqualTo(primary);
    }

    @Test
    @Order(6)
    void survivesForcedDeletionOfThePrimaryPod() throws Throwable {
        Installation installation = connect();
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
        connect().underLoad("upgrade", () -> {
            List<String> before = pods();
            shell.run("helm upgrade" + RELEASE + VALUES + WAIT + " --set gateway.replicas=2,pod.annotations.rollout=b");
            await().atMost(TIMEOUT)
                    .pollInterval(Duration.ofSeconds(2))
                    .untilAsserted(
                            () -> assertThat(pods()).hasSameSizeAs(before).doesNotContainAnyElementsOf(before));
        });
        assertThat(queryAsApplication("INSERT INTO orders TABLE orders RETURNING ssl"))
                .as("after upgrades and changes of the primary")
                .startsWith("t");
    }

    @Test
    @Order(8)
    void restartsAndFailsOverWhileTheApiServerIsDown() throws Throwable {
        shell.require(
                "test -n \"$HOLDFAST_TEST_STOP_API_SERVER\" && test -n \"$HOLDFAST_TEST_START_API_SERVER\"",
                "Set HOLDFAST_TEST_STOP_API_SERVER and HOLDFAST_TEST_START_API_SERVER; see docs/guides/testing-installations.md");
        Installation installation = connect();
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
        Installation first = connect();
        String rows = first.checksum();
        String failover = first.database().latestReport().path("id").asString();
        printLogs();

        shell.run("helm uninstall holdfast --wait --cascade foreground");
        assertThat(pods()).isEmpty();
        assertThat(kubectl("get pvc -o name").lines()).hasSize(4);
        // The ConfigMap import cannot be enabled earlier, because it makes startup depend on the API server.
        kubectl("create configmap settings --from-literal holdfast.health.observer.location=imported");
        shell.run("helm install" + RELEASE + VALUES + WAIT + " --set kubernetes.configMapImport=settings");

        Installation second = connect();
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
            Installation installation = connect();
            long epoch = installation.database().epoch();
            installation.underLoad("rotation " + revision, () -> rotate(revision));
            assertThat(installation.database().epoch()).isEqualTo(epoch);
        }
        String authorities = secret("tls-gateway", "ca.crt");
        ControlApi outdated = control(firstToken, authorities);
        assertThatThrownBy(() -> outdated.get("/api/v1/regions")).hasMessageContaining("401");
        ControlApi distrustful = control(secret("auth", "admin-token"), firstAuthorities);
        assertThatThrownBy(() -> distrustful.get("/api/v1/regions")).isInstanceOf(SSLHandshakeException.class);

        assertThat(kubectl("exec deployment/holdfast-gateway -- env HOLDFAST_TOKEN=" + secret("auth", "read-token")
                        + " holdfast status"))
                .contains("db-0");
        rotateSuperuserPassword();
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

        shell.run("helm rollback holdfast");

        assertThat(secret("store-keys", "store-encryption-keys")).isEqualTo(keys);
    }

    /** Needs only the first test. */
    @Test
    @Order(12)
    void movesToAHighlyAvailableStoreThatSurvivesTheLossOfItsPrimary() throws Exception {
        String upgrade = "helm upgrade" + RELEASE + WAIT + " --reuse-values --set store.highlyAvailable=true"
                + ",failover.replicas=2,gateway.controlService.type=NodePort,tls.controlHosts={$NODE}";
        assertThat(shell.attempt(upgrade).errors()).contains("does not move the data");
        kubectl("delete statefulset holdfast-store");
        shell.run(upgrade);
        ControlApi control = control(secret("auth", "admin-token"), secret("tls-gateway", "ca.crt"));
        String formerPrimary = awaitRedundantStore(control).path("primary").asString();
        control.put("/api/v1/regions/kept", "{\"zones\": [\"a\"]}");

        kubectl("delete pod holdfast-" + formerPrimary.replace("store", "store-ha"));

        JsonNode store = awaitRedundantStore(control);
        assertThat(store.path("primary").asString()).isNotEqualTo(formerPrimary);
        assertThat(store.findValuesAsString("type")).containsOnlyOnce("CLUSTER_BOOTSTRAPPED");
        assertThat(control.get("/api/v1/regions/kept").path("spec").has("zones"))
                .isTrue();
        shell.run(upgrade);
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
        ControlApi control = control(secret("auth", "admin-token"), secret("tls-gateway", "ca.crt"));
        DeploymentControl deployments = new DeploymentControl(control);
        await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> control.put("/api/v1/clusters/shop", """
                {"routes": [{"pathPrefix": "/shop"}], "check": {"type": "HTTP", "path": "/health"}, "drainTimeout": "2s"}"""));
        control.put("/api/v1/applications/shop", "{\"regions\": {\"default\": {\"nodes\": 2}}}");
        String shop = "http://" + host + ":" + nodePort("gateway", 80) + "/shop";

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

    /** Follows docs/runbooks/store-lost.md. Needs the highly available store. */
    @Test
    @Order(30)
    void restoresTheStoreWhileSqlGatewaysKeepServing() throws Exception {
        createClaim("snapshots");
        shell.run("helm upgrade" + RELEASE + VALUES + WAIT
                + " --reuse-values --set store.backup.claim=snapshots,sqlGateway.enabled=true,sqlGateway.replicas=1");
        Installation installation = connect();
        installation.awaitHealthy();
        installation.control().put("/api/v1/regions/restored", "{\"zones\": [\"a\"]}");
        kubectl("create job backup --from cronjob/holdfast-store-backup");
        kubectl("wait --for condition=complete --timeout 2m job/backup");

        try (Connection session = installation.connect()) {
            kubectl("rollout restart deployment/holdfast-gateway");
            kubectl("rollout status --timeout 3m deployment/holdfast-gateway");
            kubectl("delete pvc,pod -l app.kubernetes.io/component=store-ha");
            // A pod that was created while its claim was being deleted stays pending.
            kubectl("delete pod -l app.kubernetes.io/component=store-ha");
            kubectl("patch configmap holdfast-store-record --type merge -p '{\"data\": null}'");
            kubectl("delete pod -l 'app.kubernetes.io/component in (region,health,failover)'");
            await().atMost(Duration.ofMinutes(6))
                    .pollInterval(Duration.ofSeconds(2))
                    .ignoreExceptions()
                    .untilAsserted(installation.control()::exportSnapshot);
            kubectl("rollout status --timeout 3m deployment/holdfast-failover");
            assertThat(installation.query("SELECT pg_is_in_recovery()")).isEqualTo("f");

            kubectl("create job restore --from cronjob/holdfast-store-backup --dry-run=client -o yaml"
                    + " | kubectl set env --local -f - RESTORE=latest -o yaml | kubectl -n " + namespace
                    + " create -f -");
            kubectl("wait --for condition=complete --timeout 2m job/restore");
            await().atMost(TIMEOUT)
                    .pollInterval(Duration.ofSeconds(2))
                    .ignoreExceptions()
                    .untilAsserted(installation.database()::acknowledgeFailovers);
            installation.awaitHealthy();

            assertThat(session.isValid(10)).isTrue();
        }
        assertThat(installation.control().get("/api/v1/regions/restored").has("spec"))
                .isTrue();
    }

    /** The pod's label stands in for the one that Kubernetes 1.35 copies from the node. */
    @Test
    @Order(31)
    void resizesAndHibernatesSingleNodeThatLearnsItsZone() throws Exception {
        createClaim("data-holdfast-pg-dev-0");
        String upgrade = "helm upgrade" + RELEASE + VALUES + WAIT + " --reuse-values";
        String dev = " --set postgresClusters.dev.";
        shell.run(upgrade + " --set 'regions.default.zones={default,b},postgresClusters.db.zone=default'"
                + dev + "replicas=1" + dev + "storage.size=1Gi" + dev + "postgresql.listeners.readWrite=5434"
                + " --set 'postgresClusters.dev.pod.labels.topology\\.kubernetes\\.io/zone=b'");
        ControlApi control = connect().control();
        await().atMost(TIMEOUT)
                .until(() -> control.get("/api/v1/nodes/dev-0").at("/spec/zone").asString(), "b"::equals);

        String pod = "get pod holdfast-pg-dev-0 -o jsonpath={.metadata.uid}";
        String before = kubectl(pod);
        assertThat(shell.attempt(upgrade + dev + "storage.size=500Mi").errors()).contains("volumes cannot shrink");
        shell.run(upgrade + dev + "storage.size=2Gi");
        assertThat(kubectl("get statefulset holdfast-pg-dev -o jsonpath={..storage}"))
                .isEqualTo("2Gi");
        assertThat(kubectl(pod)).isEqualTo(before);

        shell.run(upgrade + dev + "postgresql.hibernated=true");
        await().atMost(TIMEOUT)
                .until(() -> kubectl("get pods -l app.kubernetes.io/component=pg-dev -o name"), String::isEmpty);
        shell.run(upgrade + dev + "postgresql.hibernated=false");
        assertThat(shell.run("helm test holdfast --logs")).contains("ok: committed to dev");
    }

    private void createClaim(String name) throws Exception {
        shell.run(
                "echo '{\"apiVersion\": \"v1\", \"kind\": \"PersistentVolumeClaim\", \"metadata\": {\"name\": \"" + name
                        + "\"}, \"spec\": {\"accessModes\": [\"ReadWriteOnce\"], \"resources\": {\"requests\": {\"storage\": \"2Gi\"}}}}'"
                        + " | kubectl -n " + namespace + " create -f -");
    }

    /** @param fault the status of every response, or {@code none} */
    private String sampleRelease(String fault) throws Exception {
        String image = shell.run(
                "echo $HOLDFAST_TEST_REGISTRY/sample-node:$(sed -n 's/^appVersion: //p' helm/holdfast/Chart.yaml)");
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

    /** Only the primary's pod is told to refresh its files, so the standbys reconnect while they have the old password. */
    private void rotateSuperuserPassword() throws Exception {
        String primary = connect().database().primaryNode();
        String original = secret("pg-db", "postgres-password");
        String patch = "patch secret holdfast-pg-db -p '{\"stringData\": {\"postgres-password\": \"%s\"}}'";
        kubectl(patch.formatted("rotated"));
        kubectl("annotate pod holdfast-pg-" + primary + " --overwrite rotation=password");
        Installation installation = connect();
        installation.awaitHealthy();

        installation.query("SELECT count(pg_terminate_backend(pid, 5000)) FROM pg_stat_replication");

        installation.query("SELECT pg_logical_emit_message(true, 'test', 'waits for a standby')");
        assertThat(installation.query("SELECT string_agg(DISTINCT usename || ' ' || ssl, ',')"
                        + " FROM pg_stat_replication JOIN pg_stat_ssl USING (pid) WHERE state = 'streaming'"))
                .isEqualTo("holdfast_replication true");
        // Otherwise, a later rollback would conflict with the patch.
        kubectl(patch.formatted(original));
        kubectl("annotate pods --overwrite rotation=restored" + SERVERS);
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
        String region = "-X PUT https://holdfast-region." + namespace + ".svc:9101/api/v1/regions/other'";
        String agent = "-X POST https://holdfast-pg-db-0." + namespace + ".svc:9401/api/v1/agent/commands'";
        assertThat(kubectl(curl + certificate + region)).contains("requires a token with the scope admin");
        assertThat(kubectl(curl + certificate + agent)).contains("requires a token with the scope node-control");
        assertThat(kubectl(curl + agent)).contains("requires a client certificate");
    }

    /** Leaves a process in the pod that runs the command once the API server is unreachable. */
    private void duringOutage(String pod, String command) throws Exception {
        kubectl("exec " + pod + " -- bash -c '(while curl -ksm 5 https://kubernetes.default.svc; do sleep 0.5; done; "
                + command + ") &>/dev/null &'");
    }

    private Installation connect() throws Exception {
        return new Installation(
                "http://" + host + ":" + nodePort("gateway", 80),
                control(secret("auth", "admin-token"), secret("tls-gateway", "ca.crt")),
                new InetSocketAddress(host, nodePort("postgres", 5432)),
                secret("pg-db", "postgres-password"));
    }

    private ControlApi control(String token, String authorities) throws Exception {
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        var pem = new ByteArrayInputStream(authorities.getBytes(StandardCharsets.US_ASCII));
        for (var authority : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
            trusted.setCertificateEntry("ca-" + trusted.size(), authority);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        HttpClient http = HttpClient.newBuilder()
                .connectTimeout(Duration.ofSeconds(5))
                .sslContext(tls)
                .build();
        return new ControlApi("https://" + host + ":" + nodePort("control", 9000), token, http);
    }

    private int nodePort(String service, int port) throws Exception {
        return Integer.parseInt(kubectl("get service holdfast-%s -o jsonpath='{.spec.ports[?(@.port==%d)].nodePort}'"
                .formatted(service, port)));
    }

    private String secret(String name, String key) throws Exception {
        return kubectl(
                "get secret holdfast-%s -o jsonpath='{.data.%s}' | base64 -d".formatted(name, key.replace(".", "\\.")));
    }

    /** Returns the UIDs of the release's long-running pods. */
    private List<String> pods() throws Exception {
        return kubectl("get pods --no-headers -o custom-columns=:metadata.uid" + SERVERS)
                .lines()
                .toList();
    }

    private void printLogs() throws Exception {
        System.out.println(shell.attempt("kubectl -n " + namespace + " get pods,events; kubectl -n " + namespace
                        + " logs --prefix --tail 200 --ignore-errors -l app.kubernetes.io/name=holdfast")
                .output());
    }

    private String kubectl(String arguments) throws Exception {
        return shell.run("kubectl -n " + namespace + " " + arguments);
    }
}
