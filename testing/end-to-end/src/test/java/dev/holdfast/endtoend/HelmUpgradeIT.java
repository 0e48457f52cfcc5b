package dev.holdfast.endtoend;

import static dev.holdfast.endtoend.Installation.TIMEOUT;
import static dev.holdfast.endtoend.TestNamespace.RELEASE;
import static dev.holdfast.endtoend.TestNamespace.RESOURCES;
import static dev.holdfast.endtoend.TestNamespace.WAIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.apache.commons.codec.digest.DigestUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Upgrades a release from the previous version's chart and images under load. */
@Tag("system")
class HelmUpgradeIT {

    private static final String VALUES = " -f " + RESOURCES + "values.yaml --set tls.controlHosts={$NODE}"
            + ",gateway.replicas=2,postgresClusters.db.backupClaim=backups"
            + ",postgresClusters.db.postgresql.backup.repository.directory=/backups";

    private UpgradeInputs versions;
    private TestNamespace namespace;

    @BeforeEach
    void createNamespace() throws Exception {
        versions = UpgradeInputs.find();
        namespace = TestNamespace.create("upgrade");
    }

    @AfterEach
    void deleteNamespace() throws Exception {
        if (namespace != null) {
            namespace.delete();
        }
    }

    @Test
    void failsOverAndRestoresWithMixedVersionsAndRollsBack() throws Throwable {
        Shell shell = namespace.shell();
        Installation installation = installPreviousVersion();

        installation.underLoad(
                "upgrade the services",
                () -> shell.run("helm upgrade" + RELEASE + VALUES + WAIT
                        + " --set postgresClusters.db.image=$HOLDFAST_TEST_REGISTRY/node-agent:"
                        + versions.previous()));
        installation.awaitVersions(versions.previous(), versions.current());
        installation.underLoad("mixed failover", () -> {
            String primary = installation.database().primaryNode();
            shell.attempt("kubectl -n $HELM_NAMESPACE exec holdfast-pg-" + primary + " -- bash -c 'kill -KILL -1'");
            installation.database().awaitPrimaryReplaced(primary, TIMEOUT);
        });
        installation.dropTableAndRestore();

        installation.underLoad("upgrade the agents", () -> shell.run("helm upgrade" + RELEASE + VALUES + WAIT));
        installation.awaitVersions(versions.current(), versions.current());
        // The rollback replaces the pods of both upgrades, so it gets the time of both.
        installation.underLoad(
                "rollback", () -> shell.run("helm rollback holdfast 1" + WAIT + " --wait-for-jobs --timeout 12m"));
        installation.awaitVersions(versions.previous(), versions.previous());
        assertThat(shell.run("helm test holdfast --logs")).contains("ok: committed to db");
    }

    @Test
    void revokesTheSharedTokensWithTheFirstRotation() throws Throwable {
        Shell shell = namespace.shell();
        Installation installation = installPreviousVersion();
        installation.underLoad(
                "upgrade everything",
                () -> assertThat(shell.run("helm upgrade" + RELEASE + VALUES + WAIT + " --timeout 12m"))
                        .contains("upgrade with auth.revision=2 to revoke them"));
        // The next token becomes the current one, so a rotation alone would leave it valid.
        String ofServices = DigestUtils.sha256Hex("node-control:" + namespace.secret("auth", "service-token-next"));
        String ofAgents = namespace.secret("auth", "agent-token");
        Callable<List<String>> statuses = () -> List.of(
                status(ofServices, "pg-db-0", ":9401/api/v1/agent/state"),
                status(ofAgents, "failover", ":9301/api/v1/clusters/db/primary"));
        // The second token is valid, but also needs the certificate of an agent.
        assertThat(statuses.call()).containsExactly("200", "403");
        long epoch = installation.database().epoch();

        installation.underLoad("revoke the shared tokens", () -> {
            assertThat(shell.run("helm upgrade" + RELEASE + VALUES + WAIT + " --set auth.revision=2"))
                    .doesNotContain("to revoke them");
            await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(5)).until(statuses, List.of("401", "401")::equals);
        });

        assertThat(installation.database().epoch()).isEqualTo(epoch);
        // The agent of a terminating primary asks for this switchover with its own token.
        installation.underLoad("delete the primary", () -> {
            String primary = installation.database().primaryNode();
            namespace.kubectl("delete pod holdfast-pg-" + primary);
            installation.database().awaitPrimaryReplaced(primary, TIMEOUT);
        });
    }

    private Installation installPreviousVersion() throws Exception {
        Shell shell = namespace.shell();
        namespace.apply("sample-nodes.yaml", "");
        namespace.apply("claim.yaml", "s/CLAIM_NAME/backups/");
        shell.run("helm install" + RELEASE.replace("helm/", versions.directory() + "/previous/helm/") + VALUES + WAIT
                + " --wait-for-jobs");
        Installation installation = Installation.in(namespace);
        installation.awaitVersions(versions.previous(), versions.previous());
        return installation;
    }

    /** Sends a GET with the client certificate of failover-service, and returns the status. */
    private String status(String token, String service, String portAndPath) throws Exception {
        return namespace.kubectl(
                ("exec deployment/holdfast-failover -- bash -c 'cd /etc/holdfast/tls; curl -sS -o /dev/null"
                                + " -w %%{http_code} --cacert ca.crt --cert tls.crt --key tls.key -H \"Authorization: Bearer %s\""
                                + " https://holdfast-%s.%s.svc%s'")
                        .formatted(token, service, namespace.name(), portAndPath));
    }
}
