package dev.holdfast.endtoend;

import static dev.holdfast.endtoend.Installation.TIMEOUT;
import static dev.holdfast.endtoend.TestNamespace.RELEASE;
import static dev.holdfast.endtoend.TestNamespace.RESOURCES;
import static dev.holdfast.endtoend.TestNamespace.WAIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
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

/**
 * Operates a database of the chart while an application in another namespace writes to it. The tests build on one
 * another, and each prints the longest pause of the writes.
 */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HelmDatabaseIT {

    private static final String UPGRADE = "helm upgrade" + RELEASE + WAIT + " --reuse-values";
    private static final String DB = " --set postgresClusters.db.";
    private static final String CONTROLLER_LOG = "logs deployment/holdfast-controller";

    private TestNamespace release;
    private TestNamespace clients;
    private ShopPod shop;

    @BeforeAll
    void install() throws Exception {
        release = TestNamespace.create("database");
        clients = TestNamespace.create("shop");
        release.shell()
                .run("helm install" + RELEASE + WAIT + " -f " + RESOURCES + "database.yaml"
                        + DB + "applications.shop.namespaces={" + clients.name() + "}"
                        + " --set gateway.controlService.type=NodePort,tls.controlHosts={$NODE}");
        shop = ShopPod.start(clients, "holdfast-app-db-shop");
    }

    @AfterAll
    void deleteNamespaces() throws Exception {
        if (clients != null) {
            clients.delete();
            release.delete();
        }
    }

    @Test
    @Order(1)
    void applicationConnectsWithOnlyItsSecretBeforeAndAfterAFailover() throws Throwable {
        assertThat(release.secret("app-db-shop", "application.yaml")).contains("sslmode=verify-full");
        assertThat(shop.query("SELECT ssl, rolsuper, extname FROM pg_stat_ssl, pg_roles, pg_extension"
                        + " WHERE pid = pg_backend_pid() AND rolname = user ORDER BY extname LIMIT 1"))
                .isEqualTo("t|f|citext");
        assertThat(logIn("holdfast", release.secret("pg-db", "postgres-password"), "require"))
                .contains("rejects connection");
        assertThat(logIn("shop", release.secret("app-db-shop", "password"), "disable"))
                .contains("rejects connection");
        DatabaseControl database = new DatabaseControl(release.control());
        database.awaitHealthy(TIMEOUT);

        shop.during("switchover", () -> {
            String primary = database.primaryNode();
            database.switchover();
            database.awaitPrimaryReplaced(primary, TIMEOUT);
            database.awaitHealthy(TIMEOUT);
        });
        shop.during("failover", () -> {
            String primary = database.primaryNode();
            release.shell()
                    .attempt("kubectl -n $HELM_NAMESPACE exec holdfast-pg-" + primary + " -- bash -c 'kill -KILL -1'");
            database.awaitPrimaryReplaced(primary, TIMEOUT);
            database.awaitHealthy(TIMEOUT);
        });
        database.acknowledgeFailovers();
    }

    @Test
    @Order(2)
    void succeedsOnlyWhenParametersAreInEffect() throws Throwable {
        shop.during("invalid values", () -> {
            assertFailsAndKeepsThePods("postgresql.parameters.work_mem=16mb", "invalid value for parameter .*work_mem");
            assertFailsAndKeepsThePods("applications.shop.extensions={citxet}", "citxet");
            // Commits would block if the pods were removed although the declaration is rejected.
            assertFailsAndKeepsThePods("replicas=1" + DB + "check.timeout=1m", "check.timeout");
        });
        shop.during(
                "shared_buffers",
                () -> release.shell()
                        .run(UPGRADE + DB + "postgresql.parameters.shared_buffers=8192"
                                + " --set clusters.old.drainTimeout=1s"));
        assertThat(shop.query("SHOW shared_buffers")).isEqualTo("64MB");
    }

    @Test
    @Order(3)
    void succeedsOnlyWhenBackupsRun() throws Throwable {
        release.apply("claim.yaml", "s/CLAIM_NAME/backups/");

        // With --reuse-values, Helm would keep the cluster old even if it were set to null.
        String withoutOld = "helm get values holdfast -o yaml | sed '/^clusters:/,+2d' | helm upgrade" + RELEASE + WAIT;
        shop.during(
                "backups",
                () -> release.shell()
                        .run(withoutOld + " -f -" + DB + "backupClaim=backups" + DB
                                + "postgresql.backup.repository.directory=/backups"));

        assertThat(release.kubectl(CONTROLLER_LOG)).contains("cluster/old pruned");
        assertThat(shop.query("SHOW archive_mode")).isNotEqualTo("off");
        assertThat(release.kubectl("exec holdfast-pg-db-0 -- ls /backups/backup/db"))
                .containsPattern("\\d+F");
    }

    /** After two revisions, nothing that was valid before is accepted. */
    @Test
    @Order(4)
    void rotatesEveryPasswordAndCertificate() throws Throwable {
        long epoch = new DatabaseControl(release.control()).epoch();
        String firstPassword = release.secret("app-db-shop", "password");
        shop.during("rotation", () -> {
            release.kubectl("patch secret holdfast-pg-db -p '{\"stringData\": {\"postgres-password\": \"rotated\"}}'");
            release.kubectl("patch secret holdfast-auth -p '{\"stringData\": {\"store-password\": \"changed\"}}'");
            rotate(
                    2,
                    DB + "applications.shop_b.database=shop" + DB + "applications.shop_b.namespaces={" + clients.name()
                            + "}");
        });
        ShopPod first = shop;
        shop = ShopPod.start(clients, "holdfast-app-db-shop-b");
        first.stop();
        shop.during("second rotation", () -> rotate(3, DB + "applications.shop.passwordRevision=2"));

        assertThat(logIn("shop", firstPassword, "require")).contains("password authentication failed");
        assertThat(logIn("shop", release.secret("app-db-shop", "password"), "require"))
                .isEmpty();
        assertThat(new DatabaseControl(release.control()).epoch()).isEqualTo(epoch);
        String storePrimary =
                release.control().get("/api/v1/store").path("primary").asString();
        shop.during("new replication connections", () -> {
            reconnectStandbys("pg-" + new DatabaseControl(release.control()).primaryNode(), "rotated");
            reconnectStandbys(storePrimary.replace("store", "store-ha"), "changed");
        });
    }

    /** Follows docs/runbooks/store-lost.md. */
    @Test
    @Order(5)
    void restoresTheStoreWhileTheDatabaseServes() throws Throwable {
        release.apply("claim.yaml", "s/CLAIM_NAME/snapshots/");
        release.shell()
                .run(UPGRADE + " --set store.backup.claim=snapshots,sqlGateway.enabled=true,sqlGateway.replicas=1"
                        + " --set 'store.backup.schedule=* * * * *'");
        eventually()
                .untilAsserted(() -> assertThat(release.kubectl("logs -l app.kubernetes.io/component=store-backup"))
                        .contains("Exported"));
        ControlApi control = release.control();

        shop.during("store restore", () -> {
            release.kubectl("scale deployment/holdfast-controller --replicas 0");
            release.kubectl("scale deployment/holdfast-failover statefulset/holdfast-store-ha --replicas 0");
            release.kubectl(
                    "wait --for delete --timeout 3m pod -l 'app.kubernetes.io/component in (failover,store-ha)'");
            release.kubectl("delete pvc -l app.kubernetes.io/component=store-ha");
            release.kubectl("patch configmap holdfast-store-record --type merge -p '{\"data\": null}'");
            release.kubectl("scale statefulset/holdfast-store-ha --replicas 3");
            release.kubectl("scale deployment/holdfast-failover --replicas 1");
            release.kubectl("delete pod -l 'app.kubernetes.io/component in (region,health)'");
            release.kubectl("rollout status --timeout 5m deployment/holdfast-failover");
            eventually()
                    .until(() -> control.get("/api/v1/clusters").path("items").isEmpty());
            assertThat(shop.query("SELECT pg_is_in_recovery()")).isEqualTo("f");

            release.kubectl(
                    "create job restore-store --from cronjob/holdfast-store-backup --dry-run=client -o yaml"
                            + " | kubectl set env --local -f - RESTORE=latest -o yaml | kubectl -n $HELM_NAMESPACE create -f -");
            release.kubectl("wait --for condition=complete --timeout 2m job/restore-store");
            eventually().untilAsserted(new DatabaseControl(control)::acknowledgeFailovers);
            new DatabaseControl(control).awaitHealthy(TIMEOUT);
            release.shell().run(UPGRADE + " --force-conflicts --set store.backup.schedule=@daily");
        });
    }

    /** The pod's label stands in for the one that Kubernetes 1.35 copies from the node. */
    @Test
    @Order(6)
    void resizesAndHibernatesSingleNodeThatLearnsItsZone() throws Exception {
        release.apply("claim.yaml", "s/CLAIM_NAME/data-holdfast-pg-dev-0/");
        Shell shell = release.shell();
        String dev = " --set postgresClusters.dev.";
        shell.run(UPGRADE + " --set 'regions.default.zones={default,b}'" + DB + "zone=default"
                + dev + "replicas=1" + dev + "storage.size=1Gi" + dev + "postgresql.listeners.readWrite=5434"
                + dev + "pod.securityContext.runAsUser=1000870000"
                + " --set 'postgresClusters.dev.pod.labels.topology\\.kubernetes\\.io/zone=b'");
        ControlApi control = release.control();
        eventually()
                .until(() -> control.get("/api/v1/nodes/dev-0").at("/spec/zone").asString(), "b"::equals);

        String pod = "get pod holdfast-pg-dev-0 -o jsonpath={.metadata.uid}";
        String before = release.kubectl(pod);
        assertThat(shell.attempt(UPGRADE + dev + "storage.size=500Mi").errors()).contains("volumes cannot shrink");
        shell.run(UPGRADE + dev + "storage.size=2Gi" + dev + "postgresql.parameters.max_connections=120");
        assertThat(release.kubectl("get statefulset holdfast-pg-dev -o jsonpath={..storage}"))
                .isEqualTo("2Gi");
        assertThat(release.kubectl(pod)).isEqualTo(before);

        shell.run(UPGRADE + dev + "postgresql.hibernated=true,confirmRemovals={dev}");
        eventually()
                .until(
                        () -> release.kubectl("get pods -l app.kubernetes.io/component=pg-dev -o name"),
                        String::isEmpty);
        shell.run(UPGRADE + dev + "postgresql.hibernated=false");
        assertThat(shell.run("helm test holdfast --logs")).contains("ok: committed to dev");
    }

    private void assertFailsAndKeepsThePods(String value, String errorPattern) throws Exception {
        String pods = "get pods -l app.kubernetes.io/component=pg-db -o jsonpath={.items[*].metadata.uid}";
        String before = release.kubectl(pods);

        Shell.Result result = release.shell().attempt(UPGRADE + DB + value);

        assertThat(result.status()).isNotZero();
        assertThat(result.errors()).containsPattern(errorPattern);
        assertThat(release.kubectl(pods)).isEqualTo(before);
    }

    /** Rotates the tokens and certificates, and waits until every PostgreSQL server has the new certificate. */
    private void rotate(int revision, String values) throws Exception {
        release.shell().run(UPGRADE + " --set auth.revision=%d,tls.revision=%d".formatted(revision, revision) + values);
        // A change to a pod makes the kubelet refresh its volumes, which would otherwise take up to 90 s.
        release.kubectl("annotate pods --all --overwrite rotation=" + revision);
        clients.kubectl("annotate pods --all --overwrite rotation=" + revision);
        for (String pod : List.of("pg-db-0", "pg-db-1", "pg-db-2", "store-ha-0", "store-ha-1", "store-ha-2")) {
            eventually()
                    .untilAsserted(() -> assertThat(release.kubectl("exec holdfast-" + pod
                                    + " -- openssl s_client -starttls postgres -connect 127.0.0.1:5432"))
                            .containsPattern("issuer=CN ?= ?holdfast CA " + revision));
        }
    }

    /** Logs in to the primary as the superuser, ends the replication connections, and waits for new ones. */
    private void reconnectStandbys(String pod, String password) {
        String psql = "exec holdfast-" + pod + " -- env PGPASSWORD=" + password + " psql -XAt -h 127.0.0.1 -c ";
        eventually()
                .untilAsserted(() ->
                        release.kubectl(psql + "'SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_replication'"));
        eventually()
                .untilAsserted(() -> assertThat(release.kubectl(
                                        psql
                                                + "'SELECT usename, ssl, state FROM pg_stat_replication JOIN pg_stat_ssl USING (pid)'")
                                .lines())
                        .containsExactly("holdfast_replication|t|streaming", "holdfast_replication|t|streaming"));
    }

    /** Returns the error of a login through the listener; empty if it succeeds. */
    private String logIn(String user, String password, String sslMode) throws Exception {
        return clients.shell()
                .attempt(
                        "kubectl -n $HELM_NAMESPACE exec %s -c psql -- psql -Xc '' 'postgresql://%s:%s@holdfast-postgres.%s/shop?sslmode=%s'"
                                .formatted(shop.secret(), user, password, release.name(), sslMode))
                .errors();
    }

    private static ConditionFactory eventually() {
        return await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(2))
                .ignoreExceptions();
    }
}
