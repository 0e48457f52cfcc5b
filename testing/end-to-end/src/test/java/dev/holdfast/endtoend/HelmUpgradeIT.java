package dev.holdfast.endtoend;

import static dev.holdfast.endtoend.Installation.TIMEOUT;
import static dev.holdfast.endtoend.TestNamespace.RELEASE;
import static dev.holdfast.endtoend.TestNamespace.RESOURCES;
import static dev.holdfast.endtoend.TestNamespace.WAIT;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Upgrades a release from the previous version's chart and images under load, and rolls it back. */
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
        namespace.apply("sample-nodes.yaml", "");
        namespace.apply("claim.yaml", "s/CLAIM_NAME/backups/");
        shell.run("helm install" + RELEASE.replace("helm/", versions.directory() + "/previous/helm/") + VALUES + WAIT
                + " --wait-for-jobs");
        Installation installation = Installation.in(namespace);
        installation.awaitVersions(versions.previous(), versions.previous());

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
}
