package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.endtoend.ChartValues.Mistake;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import tools.jackson.databind.JsonNode;

/** Runs the Helm and kubectl commands that could take a database down, while clients write. The tests build on one another. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HelmRoutinesIT {

    private TestNamespace namespace;
    private ChartRelease release;

    @BeforeAll
    void install() throws Exception {
        namespace = TestNamespace.create("routines");
        release = new ChartRelease(namespace, "helm/holdfast");
    }

    @AfterEach
    void removedNothingAndHasTheAcceptedValues() {
        assertThat(release.unconfirmedRemovals()).isEmpty();
        assertThat(release.mismatches()).isEmpty();
    }

    @AfterAll
    void deleteNamespace() throws Exception {
        if (namespace != null) {
            namespace.delete();
        }
    }

    @Test
    @Order(1)
    void keepsThePodsInRefusedUpgradesAndRollbacks() throws Exception {
        List<String> before = pods();
        ChartValues values = release.accepted();

        step("omitted values", () -> release.upgrade(values.with(Mistake.OMITTED), ""));
        assertThat(errorsOfUpgrade("tls.enabled=false")).contains("tls.enabled must remain true");
        assertThat(release.revisions()).containsExactly(1);
        step("invalid value", () -> release.upgrade(values.withNextTemplate().with(Mistake.INVALID), ""));
        step("correction", () -> release.upgrade(values.withNextParameter(), ""));
        step("rollback to the refused revision", () -> release.rollBack(2));
        step("rollback to the first revision", () -> release.rollBack(1));
        assertThat(errorsOfUpgrade("postgresClusters.db.postgresql.hibernated=true"))
                .contains("hibernated in the values");
        step("rollback of the hibernation", () -> release.rollBack(1));

        assertThat(pods()).isEqualTo(before);
    }

    @Test
    @Order(2)
    void appliesARenderingTwiceAndPrunesNoDatabase() throws Exception {
        List<String> before = pods();

        step("rendered", () -> release.applyRendered(release.accepted().withNextParameter()));
        step("pruned", () -> release.applyRendered(release.accepted().with(Mistake.OMITTED)));

        assertThat(namespace.kubectl("logs deployment/holdfast-controller")).contains("postgresClusters.db is running");
        assertThat(pods()).isEqualTo(before);
    }

    @Test
    @Order(3)
    void switchesOverBeforeItRemovesThePrimary() throws Exception {
        step("scale up", () -> release.upgrade(release.accepted().withReplicas(4), ""));
        release.switchOverTo("db-3");

        step("scale down", () -> release.upgrade(release.accepted().withReplicas(3), ""));

        assertSwitchedOverFrom("db-3");
        assertThat(namespace.kubectl("get service,pod holdfast-pg-db-3 --ignore-not-found"))
                .isEmpty();

        release.switchOverTo("db-0");
        step("invalid value", () -> release.upgrade(release.accepted().with(Mistake.INVALID), ""));
        step("kubectl scale", () -> namespace.kubectl("scale statefulset/holdfast-pg-db --replicas 2"));
        step("correction", () -> release.upgrade(release.accepted(), ""));
    }

    @Test
    @Order(4)
    void keepsTheLastStandbyDuringARestart() throws Exception {
        release.switchOverTo("db-0");
        List<String> before = pods();

        step(
                "restart",
                () -> release.withStandbyDown(() -> {
                    release.restart("pg-db");
                    Thread.sleep(Duration.ofSeconds(15));
                    assertThat(pods()).contains(before.get(0), before.get(2));
                }));

        assertThat(pods()).doesNotContainAnyElementsOf(before);
        assertSwitchedOverFrom("db-0");
    }

    @Test
    @Order(5)
    void stopsAfterOneStandbyIfTheTemplateCannotStart() throws Exception {
        List<String> before = pods();
        String primary = release.database().primaryNode();

        step("bad image", () -> release.upgrade(release.accepted().with(Mistake.BAD_IMAGE), " --rollback-on-failure"));

        assertThat(pods()).filteredOn(before::contains).hasSize(2);
        assertThat(release.database().primaryNode()).isEqualTo(primary);
    }

    @Test
    @Order(6)
    void replacesThePodsOfTheStoreWithASwitchover() throws Exception {
        int events = namespace.control().get("/api/v1/store").path("events").size();

        step("store", () -> release.upgrade(release.accepted().withNextStoreTemplate(), ""));

        assertThat(namespace
                        .control()
                        .get("/api/v1/store")
                        .path("events")
                        .valueStream()
                        .skip(events))
                .filteredOn(event -> event.path("type").asString().equals("FAILOVER_STARTED"))
                .singleElement()
                .satisfies(event -> assertThat(event.path("message").asString()).containsIgnoringCase("switchover"));
    }

    @Test
    @Order(7)
    void finishesTheSwitchoverWhenTheOnlyFailoverServiceStopsWithThePrimary() throws Exception {
        String node = " -l holdfast.dev/test-services";
        String failover = namespace.kubectl("get pods -o name -l holdfast.dev/service=failover");
        String primary = "pod/holdfast-pg-" + release.database().primaryNode();

        step("both stop", () -> {
            namespace.kubectl("cordon" + node);
            try {
                namespace.kubectl("delete --wait=false " + primary + " " + failover);
                namespace.kubectl("wait --for delete --timeout 1m " + failover);
                await().ignoreExceptions()
                        .until(() -> release.query("SELECT pg_is_in_recovery()").equals("f"));
            } finally {
                namespace.kubectl("uncordon" + node);
            }
        });
    }

    @Test
    @Order(8)
    void protectsGeneratedSecretsAndAnExternalStore() throws Exception {
        String render = "helm template" + TestNamespace.RELEASE
                + release.accepted().options() + " --dry-run=server --take-ownership";
        Shell shell = namespace.shell();

        shell.run(
                render + " | kubectl -n $HELM_NAMESPACE apply -f - -l 'app.kubernetes.io/component in (auth,tls-ca)'");
        String retired =
                shell.run(render + " --set auth.existingSecret=other,tls.issuer=external,tls.issuerAuthorities=pem");
        assertThat(RenderedChart.find(retired, "Secret", "auth")).contains("admin-token");
        assertThat(RenderedChart.find(retired, "Secret", "tls-ca")).contains("1.key");

        // It stands in for failover-service of a release with an external store.
        namespace.apply(
                "sample-nodes.yaml",
                "s/StatefulSet/Deployment/; /serviceName/d; s/name: web$/name: other-holdfast-failover/; s/replicas: 2/replicas: 1/;"
                        + " s/env: ./&{name: HOLDFAST_STORE_USERNAME}, {name: HOLDFAST_STORE_URL, value: old}, /");
        namespace.kubectl("rollout status deployment/other-holdfast-failover");
        String other =
                "helm template other helm/holdfast --dry-run=server --take-ownership --set image.registry=example";
        assertThat(shell.attempt(other).errors()).contains("changing store.external.url from old");
        shell.run(other + ",confirmRemovals={holdfast-store}");
    }

    @Test
    @Order(9)
    void removesADatabaseOnlyInTheUpgradeThatConfirmsIt() throws Exception {
        String upgrade = "helm upgrade" + TestNamespace.RELEASE + TestNamespace.WAIT + " --force-conflicts"
                + release.accepted().options();
        String dev = " --set postgresClusters.dev.replicas=1,postgresClusters.dev.postgresql.listeners.readWrite=5434";
        String objects = "get statefulset,service,secret -o name | grep -e -dev || true";
        Shell shell = namespace.shell();
        String withoutDev = lastRevision();
        shell.run(upgrade + dev);
        String before = namespace.kubectl(objects);

        String devPods = "get pods --no-headers -o custom-columns=:metadata.name,:metadata.uid | grep -e -dev";
        String pod = namespace.kubectl(devPods);
        assertThat(shell.attempt(upgrade + dev + ",postgresClusters.dev.image=localhost/missing:1")
                        .errors())
                .contains("holdfast-pg-dev-0 is not replaced", "localhost/missing:1");
        shell.run(upgrade + dev);
        await().untilAsserted(() -> assertThat(namespace.kubectl(devPods)).isEqualTo(pod));
        assertThat(shell.attempt("helm rollback holdfast " + withoutDev + TestNamespace.WAIT)
                        .errors())
                .contains("confirmRemovals");
        assertThat(namespace.kubectl(objects)).isEqualTo(before);

        shell.run(upgrade + " --set confirmRemovals={dev}");
        String confirmed = lastRevision();
        assertThat(namespace.kubectl(objects)).isEqualTo("secret/holdfast-pg-dev");

        shell.run(upgrade + dev);
        assertThat(shell.attempt("helm rollback holdfast " + confirmed + TestNamespace.WAIT)
                        .errors())
                .contains("confirmRemovals");
        assertThat(namespace.kubectl(objects)).isEqualTo(before);
    }

    @Test
    @Order(10)
    void losesNoRowAndUninstallsExceptForTheVolumes() throws Exception {
        assertThat(release.finish().lost()).isEmpty();

        // A tool that cannot apply the owner of a release with other names prunes nothing.
        String renamed = "helm template" + TestNamespace.RELEASE + " --set fullnameOverride=other"
                + " | kubectl -n $HELM_NAMESPACE apply -f - -l app.kubernetes.io/component=owner";
        assertThat(namespace.shell().attempt(renamed).errors()).contains("immutable");
        List<String> before = pods();
        namespace.kubectl("delete configmap holdfast-release holdfast-health --cascade=foreground");
        assertThat(pods()).isEqualTo(before);

        namespace.printLogs();
        namespace.shell().run("helm uninstall holdfast --wait --cascade foreground --timeout 5m");

        assertThat(namespace.kubectl("get statefulsets,services,pods,roles -o name -l app.kubernetes.io/name=holdfast"))
                .isEmpty();
        assertThat(namespace.kubectl("get pvc -o name")).contains("data-holdfast-pg-db-0", "data-holdfast-store-ha-0");
    }

    private void step(String name, ChartRelease.Action action) throws Exception {
        System.out.println(name + ": longest_pause_ms=" + release.step(action).toMillis());
    }

    private String errorsOfUpgrade(String value) throws Exception {
        return namespace
                .shell()
                .attempt("helm upgrade" + TestNamespace.RELEASE + TestNamespace.WAIT
                        + release.accepted().options() + " --set " + value)
                .errors();
    }

    private void assertSwitchedOverFrom(String node) throws Exception {
        JsonNode report = release.database().latestReport();
        assertThat(report.path("kind").asString()).isEqualTo("SWITCHOVER");
        assertThat(report.path("formerPrimary").asString()).isEqualTo(node);
    }

    private String lastRevision() throws Exception {
        return namespace.shell().run("helm history holdfast | tail -n 1 | cut -f 1");
    }

    /** Returns the UIDs of the database's pods, by ordinal. */
    private List<String> pods() throws Exception {
        return namespace
                .kubectl("get pods -l app.kubernetes.io/component=pg-db --no-headers -o custom-columns=:metadata.uid")
                .lines()
                .toList();
    }
}
