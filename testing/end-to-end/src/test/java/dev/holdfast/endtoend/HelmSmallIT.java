package dev.holdfast.endtoend;

import static dev.holdfast.endtoend.TestNamespace.RELEASE;
import static dev.holdfast.endtoend.TestNamespace.RESOURCES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Installs {@code values-small.yaml} on three Kubernetes nodes. The tests build on one another. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HelmSmallIT {

    private static final String OPTIONS = RELEASE + " -f helm/holdfast/values-small.yaml -f " + RESOURCES
            + "small.yaml --set tls.controlHosts={$NODE} --wait --timeout 15m";

    private TestNamespace namespace;

    @BeforeAll
    void createNamespace() throws Exception {
        namespace = TestNamespace.create("small");
        namespace.apply("sample-nodes.yaml", "");
        namespace.apply("claim.yaml", "s/CLAIM_NAME/backups/");
        namespace.apply("claim.yaml", "s/CLAIM_NAME/snapshots/");
    }

    @AfterAll
    void deleteNamespace() throws Exception {
        if (namespace != null) {
            namespace.delete();
        }
    }

    @Test
    @Order(1)
    void installsWithoutASinglePointOfFailure() throws Exception {
        assertThat(namespace.shell().run("helm install" + OPTIONS)).doesNotContain("NOT HIGHLY AVAILABLE");

        Installation.in(namespace).awaitHealthy();
        String doctor = "exec deployment/holdfast-gateway -- env HOLDFAST_TOKEN=%s holdfast doctor"
                .formatted(namespace.secret("auth", "admin-token"));
        eventually().untilAsserted(() -> assertThat(namespace.kubectl(doctor)).isEqualTo("No risks found."));
    }

    /** The first Kubernetes node also runs the API server and the clients. */
    @Test
    @Order(2)
    void resumesAfterANodeIsCutOff() throws Exception {
        Shell shell = namespace.shell();
        shell.require(
                "test -n \"$HOLDFAST_TEST_CUT_NODE\" -a -n \"$HOLDFAST_TEST_MEND_NODE\"",
                "Set HOLDFAST_TEST_CUT_NODE and HOLDFAST_TEST_MEND_NODE; see docs/guides/testing-installations.md");
        Installation installation = Installation.in(namespace);
        DatabaseControl database = installation.database();
        var target = new WriteTraffic.Target(installation.listener(), Map.of(), installation.password());
        for (int node = 1; node <= 2; node++) {
            String primary = namespace
                    .kubectl(
                            "get pods -o name -l app.kubernetes.io/component=pg-db --field-selector spec.nodeName=node-"
                                    + node)
                    .replace("pod/holdfast-pg-", "");
            if (!database.primaryNode().equals(primary)) {
                installation
                        .control()
                        .post(DatabaseControl.CLUSTER + "/switchover", "{\"target\": \"" + primary + "\"}");
                eventually().until(() -> database.primaryNode().equals(primary));
            }
            installation.awaitHealthy();
            try (WriteTraffic writers = new WriteTraffic(target, Duration.ofMillis(100))) {
                writers.start();
                eventually().until(() -> writers.acknowledgedRows() > 0);
                shell.run("$HOLDFAST_TEST_CUT_NODE " + node);
                try {
                    eventually().untilAsserted(() -> {
                        assertThat(database.primaryNode()).isNotEqualTo(primary);
                        assertThat(Http.get(installation.gateway()).statusCode())
                                .isEqualTo(200);
                        installation.query("SELECT pg_current_xact_id()");
                    });
                } finally {
                    shell.run("$HOLDFAST_TEST_MEND_NODE " + node);
                }
                installation.awaitHealthy();
                WriteTraffic.Result rows = writers.finish();
                System.out.println("cut off node-" + node + ": " + rows);
                assertThat(rows.lost()).isEmpty();
                assertThat(rows.splitBrain()).isEmpty();
            }
        }
    }

    @Test
    @Order(3)
    void changesToSeparateServicesAndBack() throws Throwable {
        String separate = " --set failover.replicas=1,region.replicas=1";
        Installation.in(namespace).underLoad("change the layout", () -> {
            upgrade(separate);
            upgrade(separate + ",compactControlPlane=false");
            assertThat(images()).contains("/health-service:").doesNotContain("/control-plane:");
            upgrade(separate);
            upgrade("");
            assertThat(images()).contains("/control-plane:").doesNotContain("/health-service:");
        });
    }

    private void upgrade(String options) throws Exception {
        namespace.shell().run("helm upgrade" + OPTIONS + options);
    }

    private String images() throws Exception {
        return namespace.kubectl("get pods -o jsonpath={..image}");
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(8))
                .pollInterval(Duration.ofSeconds(3))
                .ignoreExceptions();
    }
}
