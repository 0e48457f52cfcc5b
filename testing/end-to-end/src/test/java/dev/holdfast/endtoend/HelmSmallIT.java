package dev.holdfast.endtoend;

import static dev.holdfast.endtoend.TestNamespace.RELEASE;
import static dev.holdfast.endtoend.TestNamespace.RESOURCES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Installs {@code values-small.yaml} on three Kubernetes nodes. The tests build on one another. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HelmSmallIT {

    private static final String OPTIONS = RELEASE + " -f helm/holdfast/values-small.yaml -f " + RESOURCES
            + "small.yaml --set tls.controlHosts={$NODE} --set tls.postgresHosts={$NODE} --wait --timeout 15m";

    // Three Kubernetes nodes share this machine's cores.
    private static final int REQUESTS_PER_SECOND = 10;
    private static final Duration WRITE_INTERVAL = Duration.ofMillis(100);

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
        assertNoRisk();
    }

    @Test
    @Order(2)
    void servesGiteaWithAVerifiedCertificate(@TempDir Path directory) throws Exception {
        namespace.shell().require("gitea --version", "Install Gitea");
        Path authority = Files.writeString(directory.resolve("ca.crt"), namespace.secret("app-db-gitea", "ca.crt"));
        String address = namespace.host() + ":" + namespace.nodePort("postgres", 5432);

        new Gitea(address, "gitea", namespace.secret("app-db-gitea", "password"), authority)
                .assertWorks(namespace.shell(), directory);
    }

    /**
     * The first Kubernetes node also runs the API server and the clients. A connection to the gateway on the lost node
     * receives no reset, so the requests that detect the recovery open new connections.
     */
    @Test
    @Order(3)
    void resumesAfterANodeIsCutOff() throws Throwable {
        Shell shell = namespace.shell();
        shell.require(
                "test -n \"$HOLDFAST_TEST_CUT_NODE\" -a -n \"$HOLDFAST_TEST_MEND_NODE\"",
                "Set HOLDFAST_TEST_CUT_NODE and HOLDFAST_TEST_MEND_NODE; see docs/guides/testing-installations.md");
        Installation installation = Installation.in(namespace);
        DatabaseControl database = installation.database();
        for (int node : List.of(1, 2)) {
            String primary = podsOn(node, "component=pg-db").replace("holdfast-pg-", "");
            // The replica of a node that has just returned may not have found the store yet.
            eventually().until(() -> {
                if (!database.primaryNode().equals(primary)) {
                    database.switchover(primary);
                }
                return database.primaryNode().equals(primary);
            });
            keepsItsRows("cut off node-" + node, () -> {
                shell.run("$HOLDFAST_TEST_CUT_NODE " + node);
                try {
                    eventually().untilAsserted(() -> {
                        assertThat(database.primaryNode()).isNotEqualTo(primary);
                        assertThat(shell.run("curl -s -m 5 -o /dev/null -w '%{http_code}' " + installation.gateway()))
                                .isEqualTo("200");
                        installation.query("SELECT pg_current_xact_id()");
                    });
                } finally {
                    shell.run("$HOLDFAST_TEST_MEND_NODE " + node);
                }
            });
        }
    }

    @Test
    @Order(4)
    void replacesTheVolumesOfALostNode() throws Throwable {
        keepsItsRows("replace node-1", () -> {
            namespace.kubectl("delete pvc --wait=false data-%s data-%s"
                    .formatted(podsOn(1, "component=pg-db"), podsOn(1, "component=store-ha")));
            namespace.kubectl("delete pods --grace-period 1 " + podsOn(1, "name=holdfast"));
        });
        assertNoRisk();
    }

    @Test
    @Order(5)
    void recoversFromTheLossOfAllPods() throws Throwable {
        keepsItsRows("delete all pods", () -> namespace.kubectl("delete pods --grace-period 1 --all"));
        assertNoRisk();
    }

    @Test
    @Order(6)
    void changesToSeparateServicesAndBack() throws Throwable {
        String separate = " --set failover.replicas=1,region.replicas=1";
        Installation.in(namespace).underLoad("change the layout", REQUESTS_PER_SECOND, WRITE_INTERVAL, () -> {
            upgrade(separate);
            upgrade(separate + ",compactControlPlane=false");
            assertThat(images()).contains("/health-service:").doesNotContain("/control-plane:");
            upgrade(separate);
            upgrade("");
            assertThat(images()).contains("/control-plane:").doesNotContain("/health-service:");
        });
    }

    @Test
    @Order(7)
    void rotatesTheCertificatesAndReplacesEveryPod() throws Throwable {
        Installation.in(namespace)
                .underLoad(
                        "upgrade",
                        REQUESTS_PER_SECOND,
                        WRITE_INTERVAL,
                        () -> upgrade(" --set tls.revision=2,pod.annotations.run=second"));

        for (String pod : List.of("pg-db-0", "store-ha-0")) {
            assertThat(namespace.kubectl(
                            "exec holdfast-" + pod + " -- openssl s_client -starttls postgres -connect 127.0.0.1:5432"))
                    .containsPattern("issuer=CN ?= ?holdfast CA 2");
        }
        assertNoRisk();
    }

    /** Runs a fault, which may fail requests, while clients write. */
    private void keepsItsRows(String name, Executable fault) throws Throwable {
        Installation installation = Installation.in(namespace);
        installation.awaitHealthy();
        eventually().untilAsserted(installation.database()::acknowledgeFailovers);
        var target = new WriteTraffic.Target(installation.listener(), Map.of(), installation.password());
        try (WriteTraffic writers = new WriteTraffic(target, WRITE_INTERVAL)) {
            writers.start();
            writers.awaitRows(1, Installation.TIMEOUT);
            fault.execute();
            eventually().untilAsserted(installation::awaitHealthy);
            // A resumed primary rejects applications until its standbys have all of its WAL.
            writers.awaitRows(1, Installation.TIMEOUT);
            WriteTraffic.Result rows = writers.finish();
            System.out.println(name + ": " + rows);
            assertThat(rows.lost()).isEmpty();
            assertThat(rows.splitBrain()).isEmpty();
        }
    }

    private void assertNoRisk() throws Exception {
        DatabaseControl database = Installation.in(namespace).database();
        String doctor = "exec deployment/holdfast-gateway -- env HOLDFAST_TOKEN=%s holdfast doctor"
                .formatted(namespace.secret("auth", "admin-token"));
        eventually().untilAsserted(() -> {
            database.acknowledgeFailovers();
            assertThat(namespace.kubectl(doctor)).isEqualTo("No risks found.");
        });
    }

    /** Returns the names of the pods with a label of {@code app.kubernetes.io}, separated by spaces. */
    private String podsOn(int node, String label) throws Exception {
        return namespace.kubectl("get pods -o jsonpath={.items[*].metadata.name} -l app.kubernetes.io/" + label
                + " --field-selector spec.nodeName=node-" + node);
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
