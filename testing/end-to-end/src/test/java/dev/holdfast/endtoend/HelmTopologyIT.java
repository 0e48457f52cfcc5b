package dev.holdfast.endtoend;

import static dev.holdfast.endtoend.RenderedChart.find;
import static dev.holdfast.endtoend.RenderedChart.render;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Renders the chart's sizes, zones, versions, identities and gateways with Helm. Needs no cluster. */
class HelmTopologyIT {

    private static final Shell SHELL = new Shell(Map.of());
    private static final String TEMPLATE = "helm template holdfast helm/holdfast --set image.registry=example"
            + ",image.tag=v1,postgresClusters.db.postgresql.listeners.readWrite=5432";
    private static final String DB = " --set postgresClusters.db.";

    /** Omits the values that need access to a cluster. */
    private static final String SITES = "sed '/^    applications:/,$d' helm/holdfast/values-sites.yaml"
            + " | helm template holdfast helm/holdfast -n holdfast -f -"
            + " --set tls.authoritySecret=,tls.issuer=cert-manager,tls.issuerRef.name=shared,";

    @BeforeAll
    static void requireHelm() throws Exception {
        SHELL.require("helm version", "Install Helm: micromamba install -c conda-forge kubernetes-helm");
    }

    @Test
    void letsSingleNodeCommitAlone() throws Exception {
        assertThat(render(TEMPLATE + DB + "replicas=1"))
                .contains("onStandbyLoss: DEGRADE")
                .doesNotContain("db-1");
    }

    @Test
    void hibernatesWithoutRemovingNodes() throws Exception {
        String manifests = render(TEMPLATE + DB + "postgresql.hibernated=true");

        assertThat(find(manifests, "StatefulSet", "pg-db")).contains("replicas: 0");
        assertThat(manifests).contains("id: db-2", "hibernated: true").doesNotContain("committed to db", "DEGRADE");
        assertThat(SHELL.attempt(TEMPLATE + DB + "replicas=0").errors()).contains("set postgresql.hibernated");
    }

    @Test
    void discoversZonesUnlessTheyAreDeclared() throws Exception {
        String zones = TEMPLATE + " --set 'regions.default.zones={a,b}'";
        String manifests = render(zones);

        assertThat(manifests).contains("discoverZones: true", "zone: a", "zone: b", "location: default/${ZONE}");
        assertThat(find(manifests, "ConfigMap", "pg-db")).contains("id: ${ZONE}", "url: https://holdfast-region.");
        assertThat(render(zones + DB + "zone=b")).doesNotContain("discoverZones", "id: ${ZONE}", "zone: a");
        assertThat(SHELL.attempt(zones + " --set 'postgresClusters.db.nodes[0].zone=a'")
                        .errors())
                .contains("postgresClusters.db.zone");
    }

    @Test
    void pinsVersionAndIdentityOfEachDatabase() throws Exception {
        String manifests = render(TEMPLATE + ",store.postgresVersion=18" + DB + "postgresVersion=16" + DB
                + "serviceAccountAnnotations.role=backups");

        assertThat(find(manifests, "StatefulSet", "store")).contains("example/node-agent:v1-pg18");
        assertThat(find(manifests, "StatefulSet", "pg-db"))
                .contains("example/node-agent:v1-pg16", "REQUIRED_PG_MAJOR")
                .contains("serviceAccountName: holdfast-pg-db", "automountServiceAccountToken: false");
        assertThat(find(manifests, "ServiceAccount", "pg-db")).contains("role: backups");
    }

    @Test
    void sitesDeclareTheSameNodesAndRunTheirOwn() throws Exception {
        String west = render(SITES + "site=west");
        String east = render(SITES + "site=east");

        assertThat(declarations(west))
                .isEqualTo(declarations(east))
                .contains("id: db-west-1", "id: db-east-0", "address: holdfast-pg-db-1.east.holdfast.example.com:5432");
        assertThat(find(east, "ConfigMap", "pg-db")).contains("node: db-east-${POD_INDEX}");
        assertThat(find(east, "ConfigMap", "health")).contains("declared: 3", "location: east/");
        assertThat(find(east, "ConfigMap", "failover"))
                .contains("https://holdfast-etcd-0.witness.holdfast.example.com:2379", "id: store-witness-0")
                .contains("https://holdfast-gateway-1.west.holdfast.example.com:9000");
        assertThat(find(east, "Service", "pg-db-0"))
                .contains("type: LoadBalancer", "hostname: holdfast-pg-db-0.east.holdfast.example.com");
        assertThat(find(east, "Certificate", "tls-gateway")).contains("holdfast-gateway-1.east.holdfast.example.com");
        assertThat(find(render(SITES + "site=east,sites.west.namespace=other"), "Certificate", "tls-pg-db"))
                .contains("holdfast-postgres.holdfast.svc", "holdfast-postgres.other.svc");
        assertThat(east).doesNotContain("holdfast-discovery", "holdfast-store-record");
    }

    @Test
    void witnessRunsOnlyAnObserverAndItsPartOfTheStore() throws Exception {
        assertThat(render(SITES + "site=witness"))
                .contains("name: holdfast-health\n", "name: holdfast-etcd\n", "name: holdfast-store-ha\n")
                .contains("--failover-server=https://holdfast-failover.east.holdfast.example.com:9301")
                .doesNotContain("manifests:", "component: failover", "pg-db", "component: gateway");
    }

    @Test
    void earlierReleaseKeepsItsNodesWhenOtherSitesJoin() throws Exception {
        String manifests = render(SITES + "site=west,sites.west.keepNodeIds=true,sites.west.domain="
                + ",postgresClusters.db.sites.west.replicas=3");

        assertThat(declarations(manifests))
                .contains("id: db-2", "address: holdfast-pg-db-2.holdfast.svc:5432", "id: db-east-1")
                .doesNotContain("db-east-2");
        assertThat(find(manifests, "StatefulSet", "pg-db")).contains("replicas: 3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            site=north                                              | site must be one of
            site=west,sites.west.namespace=other                    | sites.west.namespace must be
            site=west,sites.north.namespace=north                   | sites.north must either be a key of regions
            site=west,sites.east.domain=west.holdfast.example.com   | domain must differ
            site=west,sites.east.observers=2                        | must be odd
            site=west,auth.existingSecret=                          | auth.existingSecret is required
            site=west,store.highlyAvailable=false                   | sites need store.external
            site=west,gateway.autoscaling.enabled=true              | gateway.autoscaling.enabled
            site=west,networkPolicy.enabled=true                    | networkPolicy.sitesFrom
            site=west,kubernetes.region=east                        | kubernetes.region must be this site
            site=west,kubernetes.region=west,kubernetes.deployments=true | regions.east.kubeconfig
            site=west,postgresClusters.db.existingSecret=           | postgresClusters.db.existingSecret
            site=west,postgresClusters.db.sites.witness.replicas=1  | postgresClusters.db.sites.witness
            """)
    void rejectsSitesThatCannotFormAnInstallation(String values, String message) throws Exception {
        assertThat(SHELL.attempt(SITES + values).errors()).contains(message);
    }

    private static String declarations(String manifests) {
        int start = manifests.indexOf("  manifests: |");
        return manifests.substring(start, manifests.indexOf("\n---", start));
    }

    @Test
    void separatesSqlFromAutoscaledGatewaysInProduction() throws Exception {
        String manifests = render("helm template holdfast helm/holdfast -f helm/holdfast/values-production.yaml");

        assertThat(find(manifests, "Service", "postgres")).containsIgnoringWhitespaces("component: sql-gateway ports:");
        assertThat(find(manifests, "Service", "gateway-pods"))
                .containsIgnoringWhitespaces("instance: \"holdfast\" holdfast.dev/service: gateway");
        assertThat(find(manifests, "Deployment", "sql-gateway"))
                .contains("replicas: 3", "holdfast.dev/service: gateway", "serviceAccountName: holdfast-gateway")
                .doesNotContain("HOLDFAST_STORE");
        assertThat(find(manifests, "NetworkPolicy", "sql-gateway"))
                .contains("port: 5432")
                .doesNotContain("traffic");
        assertThat(find(manifests, "NetworkPolicy", "store-ha")).doesNotContain("gateway");
        assertThat(find(manifests, "NetworkPolicy", "failover"))
                .contains("NotIn")
                .doesNotContain("store-backup");
        assertThat(find(manifests, "CronJob", "store-backup")).contains("claimName: holdfast-store-backups");
    }
}
