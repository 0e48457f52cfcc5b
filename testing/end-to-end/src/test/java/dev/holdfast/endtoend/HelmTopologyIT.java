package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Renders the chart's sizes, zones, versions, identities and gateways with Helm. Needs no cluster. */
class HelmTopologyIT {

    private static final Shell SHELL = new Shell(Map.of());
    private static final String TEMPLATE = "helm template holdfast helm/holdfast --set image.registry=example"
            + ",image.tag=v1,postgresClusters.db.postgresql.listeners.readWrite=5432";
    private static final String DB = " --set postgresClusters.db.";

    @BeforeAll
    static void requireHelm() throws Exception {
        SHELL.require("helm version", "Install Helm: micromamba install -c conda-forge kubernetes-helm");
    }

    private static String find(String manifests, String kind, String name) {
        return Stream.of(manifests.split("\n---\n", -1))
                .filter(manifest -> manifest.contains("\nkind: " + kind + "\n"))
                .filter(manifest -> manifest.contains("\nmetadata:\n  name: holdfast-" + name + "\n"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("There is no " + kind + " holdfast-" + name));
    }

    @Test
    void letsSingleNodeCommitAlone() throws Exception {
        assertThat(SHELL.run(TEMPLATE + DB + "replicas=1"))
                .contains("onStandbyLoss: DEGRADE")
                .doesNotContain("db-1");
    }

    @Test
    void hibernatesWithoutRemovingNodes() throws Exception {
        String manifests = SHELL.run(TEMPLATE + DB + "postgresql.hibernated=true");

        assertThat(find(manifests, "StatefulSet", "pg-db")).contains("replicas: 0");
        assertThat(manifests).contains("id: db-2", "hibernated: true").doesNotContain("committed to db", "DEGRADE");
        assertThat(SHELL.attempt(TEMPLATE + DB + "replicas=0").errors()).contains("set postgresql.hibernated");
    }

    @Test
    void discoversZonesUnlessTheyAreDeclared() throws Exception {
        String zones = TEMPLATE + " --set 'regions.default.zones={a,b}'";
        String manifests = SHELL.run(zones);

        assertThat(manifests).contains("discoverZones: true", "zone: a", "zone: b", "location: default/${ZONE}");
        assertThat(find(manifests, "ConfigMap", "pg-db")).contains("id: ${ZONE}", "url: https://holdfast-region.");
        assertThat(SHELL.run(zones + DB + "zone=b")).doesNotContain("discoverZones", "id: ${ZONE}", "zone: a");
        assertThat(SHELL.attempt(zones + " --set 'postgresClusters.db.nodes[0].zone=a'")
                        .errors())
                .contains("postgresClusters.db.zone");
    }

    @Test
    void pinsVersionAndIdentityOfEachDatabase() throws Exception {
        String manifests = SHELL.run(TEMPLATE + ",store.postgresVersion=18" + DB + "postgresVersion=16" + DB
                + "serviceAccountAnnotations.role=backups");

        assertThat(find(manifests, "StatefulSet", "store")).contains("example/node-agent:v1-pg18");
        assertThat(find(manifests, "StatefulSet", "pg-db"))
                .contains("example/node-agent:v1-pg16", "REQUIRED_PG_MAJOR")
                .contains("serviceAccountName: holdfast-pg-db", "automountServiceAccountToken: false");
        assertThat(find(manifests, "ServiceAccount", "pg-db")).contains("role: backups");
    }

    @Test
    void separatesSqlFromAutoscaledGatewaysInProduction() throws Exception {
        String manifests = SHELL.run("helm template holdfast helm/holdfast -f helm/holdfast/values-production.yaml");

        assertThat(find(manifests, "Service", "postgres")).containsIgnoringWhitespaces("component: sql-gateway ports:");
        assertThat(find(manifests, "Service", "gateway-pods"))
                .containsIgnoringWhitespaces("instance: \"holdfast\" holdfast.dev/service: gateway");
        assertThat(find(manifests, "Deployment", "sql-gateway"))
                .contains("replicas: 3", "holdfast.dev/service: gateway", "serviceAccountName: holdfast-gateway")
                .doesNotContain("HOLDFAST_STORE");
        assertThat(find(manifests, "NetworkPolicy", "sql-gateway"))
                .contains("port: 5432")
                .doesNotContain("traffic");
        assertThat(find(manifests, "NetworkPolicy", "gateway")).doesNotContain("port: 5432");
        assertThat(find(manifests, "NetworkPolicy", "store-ha")).doesNotContain("gateway");
        assertThat(find(manifests, "NetworkPolicy", "failover")).contains("store-backup");
        assertThat(find(manifests, "CronJob", "store-backup")).contains("claimName: holdfast-store-backups");
    }
}
