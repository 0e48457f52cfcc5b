package dev.holdfast.endtoend;

import static dev.holdfast.endtoend.RenderedChart.find;
import static dev.holdfast.endtoend.RenderedChart.render;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Renders the chart with Helm. Needs no cluster: Helm renders everything before it creates anything. */
class HelmValuesIT {

    private static final Shell SHELL = new Shell(Map.of());
    private static final String TEMPLATE = "helm template holdfast helm/holdfast --set image.registry=example"
            + " -f testing/end-to-end/src/test/resources/helm/values.yaml ";
    private static final String RULES = TEMPLATE
            + "--set serviceMonitor.enabled=true,prometheusRule.enabled=true --show-only templates/prometheusrule.yaml ";

    @BeforeAll
    static void requireHelm() throws Exception {
        SHELL.require("helm version", "Install Helm: micromamba install -c conda-forge kubernetes-helm");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            image.registry=                                              | image.registry
            commonLabels.holdfast\\\\.dev/a=b                             | commonLabels
            gateway.replica=2                                            | replica
            gateway.replicas=two                                         | gateway.replicas
            gateway.resources.limits.memory=1GB                          | gateway.resources.limits.memory
            gateway.autoscaling.minReplicas=11                           | gateway.autoscaling.minReplicas
            gateway.resources.requests.memory=1100M                      | gateway.resources.requests.memory
            postgresClusters.db.resources.requests.memory=4Gi            | postgresClusters.db.resources.requests.memory
            alerts.receivers.chat.type=slack                             | alerts.receivers.chat
            tls.issuer=cert-manager                                      | tls.issuerRef
            tls.issuer=vault                                             | tls.issuer
            tls.enabled=false                                            | tls.requireClientCertificates
            alerts.rules.NODE_DWON.enabled=false                         | NODE_DWON
            alerts.rules.NODE_DOWN.pendingPeriod=soon                    | alerts.rules.NODE_DOWN.pendingPeriod
            region.replicas=0                                            | compactControlPlane
            health.replicas=2                                            | health.replicas
            store.external.url=postgres://store/holdfast                 | store.external.url
            store.external.url=jdbc:postgresql://store/holdfast          | store.external.existingSecret
            store.nodes[0].region=default,store.nodes[0].zone=default    | store.nodes
            ingress.control.enabled=true                                 | ingress.control.hosts
            prometheusRule.enabled=true                                  | serviceMonitor.enabled
            kubernetes.region=west                                       | kubernetes.region
            clusters.Shop.protocol=HTTP1                                 | Shop
            clusters.db.protocol=HTTP1                                   | clusters.db
            clusters.web.check.intervall=1s                              | intervall
            clusters.web.check.interval=soon                             | clusters.web.check.interval
            clusters.web.balancing.policy=RANDOM                         | clusters.web.balancing.policy
            postgresClusters.db.zone=b                                   | postgresClusters.db.zone
            postgresClusters.db.postgresql.parameters.hot_standby=off    | postgresClusters.db.postgresql.parameters.hot_standby
            postgresClusters.db.postgresql.listeners.readOnly=9000       | postgresClusters.db.postgresql.listeners.readOnly
            postgresClusters.db.postgresql.failover.synchronousStandbys=2 | postgresClusters.db.replicas
            postgresClusters.other.replicas=3                            | postgresClusters.other.postgresql.listeners
            postgresClusters.db.postgresql.backup.repository.directory=/b | postgresClusters.db.backupClaim
            postgresClusters.db.backupClaim=backups                      | postgresClusters.db.backupClaim
            postgresClusters.db.postgresql.backup.repository.encryptionKey=0123456789abcdef | postgresClusters.db.backupSecrets
            postgresClusters.db.backupSecrets.encryptionKey.name=backup  | postgresClusters.db.backupSecrets.encryptionKey
            postgresClusters.db.postgresql.backup.secondRepository.azure.sasToken=sig=a | postgresClusters.db.postgresql.backup.secondRepository.azure
            postgresClusters.db.secondBackupClaim=backups                | postgresClusters.db.secondBackupClaim
            """)
    void rejectsAnInvalidValueAndNamesItsKey(String value, String key) throws Exception {
        Shell.Result result = SHELL.attempt(TEMPLATE + "--set " + value);

        assertThat(result.status()).isNotZero();
        assertThat(result.errors().replace('/', '.')).contains(key);
    }

    @Test
    void takesSecretsOfBothRepositoriesFromSecrets() throws Exception {
        String db = " --set postgresClusters.db.";
        Shell.Result result = SHELL.attempt(TEMPLATE
                + db + "postgresql.backup.repository.gcs.bucket=backups"
                + db + "backupSecrets.serviceAccountKey.name=gcs"
                + db + "backupSecrets.serviceAccountKey.key=json"
                + db + "postgresql.backup.secondRepository.azure.account=example"
                + db + "postgresql.backup.secondRepository.azure.container=backups"
                + db + "secondBackupSecrets.sasToken.name=azure"
                + db + "secondBackupSecrets.sasToken.key=token"
                + db + "serviceAccountName=backups");

        assertThat(result.status()).as(result.errors()).isZero();
        assertThat(result.output())
                .contains("serviceAccountKey: ${DECLARED_SECRET_0}", "sasToken: ${DECLARED_SECRET_1}")
                .contains("serviceAccountName: backups");
    }

    @Test
    void namesTheSinglePointsOfFailure() throws Exception {
        String install = "helm install holdfast helm/holdfast --dry-run=client --set image.registry=example";

        assertThat(render(install)).contains("failover-service has one pod", "the store is a single server");
        assertThat(render(install + " -f helm/holdfast/values-small.yaml")).doesNotContain("NOT HIGHLY AVAILABLE");
    }

    @Test
    void reservesTheControlServicesAddressesInAKubernetesRegion() throws Exception {
        assertThat(render(TEMPLATE + "--set kubernetes.namespace=workloads"))
                .contains("reserved-urls:", "namespace: workloads");
    }

    @Test
    void givesEachServiceOfTheCompactControlPlaneItsOwnCertificate() throws Exception {
        assertThat(render(TEMPLATE + "-f helm/holdfast/values-small.yaml"))
                .contains("example/control-plane:", "secretName: holdfast-tls-failover")
                .containsSubsequence(
                        "on-profile: health-service",
                        "/etc/holdfast/tls/tls.key",
                        "on-profile: failover-service",
                        "/etc/holdfast/tls-failover/tls.key",
                        "on-profile: region-service",
                        "/etc/holdfast/tls-region/tls.key");
    }

    @Test
    void servesHttpsBesideHttp() throws Exception {
        String https = TEMPLATE + "--set gateway.https.tlsSecret=site-tls,networkPolicy.enabled=true";
        assertThat(render(https))
                .contains(
                        "secretName: site-tls",
                        "redirect-port: 8080",
                        "targetPort: traffic-https",
                        "{port: traffic-https}");
        assertThat(render(https + ",gateway.https.additionalTlsSecrets={wildcard-tls}"))
                .contains("secretName: wildcard-tls", "bundle: https-0", "/etc/holdfast/https-0/tls.crt");
        assertThat(SHELL.attempt(https + ",ingress.traffic.enabled=true,ingress.traffic.hosts={a.example}")
                        .errors())
                .contains("set ingress.traffic.tlsSecret instead");
    }

    @Test
    void acceptsBothNotationsOfRouteFilters() throws Exception {
        assertThat(render(TEMPLATE + """
                --set-json 'clusters.web.routes=[{"filters": ["PrefixPath=/a", {"name": "StripPrefix", "args": {"parts": 2}}]}]'""")).contains("PrefixPath=/a", "parts: 2");
    }

    /** Helm 4.2.0 reads numbers as floats, and a plain template action prints this one as 1e+07. */
    @Test
    void rendersLargeNumbersAsIntegers() throws Exception {
        assertThat(render(TEMPLATE + "--set-json postgresClusters.db.postgresql.listeners.maximumLag=10000000"))
                .contains("maximumLag: 10000000");
    }

    @Test
    void enablesPublicationAlongWithItsRole() throws Exception {
        assertThat(render(TEMPLATE + "--set kubernetes.publication=true"))
                .contains("holdfast-publication")
                .containsIgnoringWhitespaces("failover: kubernetes: enabled: true");
    }

    @Test
    void passesReceiverSecretsOnlyThroughTheEnvironment() throws Exception {
        assertThat(render(TEMPLATE + "--set alerts.receivers.on-call.type=slack"
                        + ",alerts.receivers.on-call.urlSecret.name=slack,alerts.receivers.on-call.urlSecret.key=url"))
                .containsIgnoringWhitespaces("on-call: min-severity: warning type: slack url: ${RECEIVER_ON_CALL_URL}")
                .containsIgnoringWhitespaces(
                        "- name: RECEIVER_ON_CALL_URL valueFrom: secretKeyRef: key: url name: slack");
    }

    @Test
    void givesTheIdentityProviderToTheFourServicesOnly() throws Exception {
        String manifests =
                render(TEMPLATE + "--set auth.oidc.issuer=https://id.example.com,auth.oidc.adminRoles={ops}");

        assertThat(manifests.lines())
                .filteredOn(line -> line.contains("issuer: https://id.example.com"))
                .hasSize(4);
    }

    @Test
    void mountsTheBackupClaimAtTheRepositoryDirectory() throws Exception {
        assertThat(render(TEMPLATE + "--set postgresClusters.db.backupClaim=shared"
                        + ",postgresClusters.db.postgresql.backup.repository.directory=/backups"))
                .containsIgnoringWhitespaces("- mountPath: /backups name: backups")
                .containsIgnoringWhitespaces("- name: backups persistentVolumeClaim: claimName: shared");
    }

    @Test
    void refersToBackupSecretsByName() throws Exception {
        assertThat(render("helm template holdfast helm/holdfast -f helm/holdfast/values-production.yaml"))
                .contains("encryptionKey: ${DECLARED_SECRET_1}", "secretAccessKey: ${DECLARED_SECRET_2}")
                .contains("\"DECLARED_SECRET_1\":{\"key\":\"encryption-key\",\"name\":\"orders-backup\"}");
    }

    @Test
    void takesPoolerPasswordsOnlyFromSecrets(@TempDir Path directory) throws Exception {
        Path values = Files.writeString(directory.resolve("values.yaml"), """
                postgresClusters:
                  db:
                    postgresql: {poolers: [{address: "pooler:6432", user: admin, databases: [app]}]}
                    poolerSecrets: {admin: {name: pooler, key: password}}
                """);
        String command = TEMPLATE + "-f '" + values + "'";

        assertThat(render(command))
                .contains("password: ${DECLARED_SECRET_0}")
                .contains("\"DECLARED_SECRET_0\":{\"key\":\"password\",\"name\":\"pooler\"}");
        assertThat(SHELL.attempt(command + " --set 'postgresClusters.db.postgresql.poolers[0].password=x'")
                        .errors())
                .contains("use postgresClusters.db.poolerSecrets");
    }

    @Test
    void declaresDrPlansAtFailoverService() throws Exception {
        String plan = TEMPLATE + "--set networkPolicy.enabled=true,drPlans.lost.objectives.rto=1m"
                + ",drPlans.lost.objectives.rpo=0s"
                + " --set 'drPlans.lost.steps[0].id=notify,drPlans.lost.steps[0].http.url=https://example.com'";

        assertThat(render(plan)).contains("kind: DrPlan", "--failover-server=https://holdfast-failover.");
        assertThat(SHELL.attempt(plan + " --set 'drPlans.lost.steps[0].http.authorization=secret'")
                        .errors())
                .contains("drPlans.lost.steps[0].http.authorization");
    }

    @Test
    void declaresAlertRulesAtHealthService(@TempDir Path directory) throws Exception {
        Path values = Files.writeString(directory.resolve("values.yaml"), """
            networkPolicy: {enabled: true}
            alerts: {rules: {REPLICATION_LAG: {threshold: 268435456}, NODE_DOWN: {}}}
            """);

        assertThat(render(TEMPLATE + "--namespace shop -f '" + values + "'"))
                .containsIgnoringWhitespaces(
                        "- id: NODE_DOWN kind: AlertRule spec: {} - id: REPLICATION_LAG kind: AlertRule spec: threshold: 268435456")
                .contains("--health-server=https://holdfast-health-pods.shop.svc:9201")
                .containsPattern("component: health\\s+policyTypes:[^\\]]*][^\\]]*\"controller\"]");
    }

    @Test
    void letsTheClustersOfAnUpgradeConnectToEachOther() throws Exception {
        String two =
                TEMPLATE + "--set networkPolicy.enabled=true,postgresClusters.db18.postgresql.listeners.readWrite=5442";

        assertThat(render(two)).doesNotContain("\"pg-db18\",\"pg-db\"]", "\"pg-db\",\"pg-db18\"]");
        assertThat(render(two + ",postgresClusters.db18.upgradeFrom=db"))
                .contains("\"pg-db18\",\"pg-db\"]", "\"pg-db\",\"pg-db18\"]");
        assertThat(SHELL.attempt(two + ",postgresClusters.db18.upgradeFrom=old").errors())
                .contains("postgresClusters.db18.upgradeFrom must name");
    }

    @Test
    void ownsItsDeclarationsAndPassesOnConfirmations() throws Exception {
        assertThat(render(TEMPLATE + "--namespace shop --set 'confirmRemovals={db,web}'"))
                .contains("\"owner\":\"helm/shop/holdfast\"", "\"confirmRemovals\":[\"db\",\"web\"]");
    }

    @Test
    void givesHelmNoObjectThatADatabaseNeedsAndNoJob() throws Exception {
        String command = TEMPLATE + "--skip-tests --set store.highlyAvailable=true,sqlGateway.enabled=true"
                + ",networkPolicy.enabled=true,postgresClusters.db.applications.shop.namespaces={shop}";
        String names = "(?m)^  name: holdfast-(tls-)?(pg-|store-ha|store-keys|app-|postgres|sql-gateway)";

        assertThat(SHELL.run(command)).doesNotContainPattern(names).doesNotContain("kind: Job", "helm.sh/hook");
        assertThat(find(render(command), "StatefulSet", "pg-db")).contains("type: OnDelete");
    }

    @Test
    void limitsEveryPermissionOfTheControllerToNamedObjects() throws Exception {
        assertThat(find(render(TEMPLATE), "Role", "controller").lines())
                .filteredOn(line -> line.contains("verbs"))
                .isNotEmpty()
                .allSatisfy(rule ->
                        assertThat(rule).contains("\"resourceNames\":[\"").doesNotContain("list", "*"));
        assertThat(render(TEMPLATE + "--set controller.writeStatus=false")).doesNotContain("/status", "/finalizers");
    }

    @Test
    void acceptsDigestsSidecarsLabelsAndOptionsOfServicesAndDns(@TempDir Path directory) throws Exception {
        String image = "example/region-service@sha256:" + "0".repeat(64);
        Path values = Files.writeString(directory.resolve("values.yaml"), """
                commonLabels: {team: platform}
                region: {image: "%s"}
                gateway:
                  service: {type: LoadBalancer, nodePort: 30080, loadBalancerClass: example, ipFamilyPolicy: PreferDualStack}
                  postgresService: {nodePorts: {"5432": 30432}, labels: {tier: sql}}
                pod: {dnsConfig: {options: [{name: ndots, value: "2"}]}}
                postgresDefaults:
                  pod: {sidecars: [{name: exporter, image: exporter}]}
                """.formatted(image));

        String manifests = render(TEMPLATE + "-f '" + values + "'");

        assertThat(find(manifests, "Deployment", "region")).contains(image, "name: ndots");
        assertThat(find(manifests, "Service", "gateway"))
                .contains("nodePort: 30080", "loadBalancerClass: example", "ipFamilyPolicy: PreferDualStack");
        assertThat(find(manifests, "Service", "postgres")).contains("nodePort: 30432", "tier: sql");
        assertThat(find(manifests, "StatefulSet", "pg-db"))
                .containsIgnoringWhitespaces("initContainers: - image: exporter name: exporter restartPolicy: Always");
        assertThat(manifests.split("\n---\n", -1))
                .allSatisfy(object -> assertThat(object).contains("team: platform"));
    }

    @Test
    void acceptsNumbersAndBooleansAsParameters() throws Exception {
        assertThat(render(TEMPLATE + """
                --set-json 'postgresClusters.db.postgresql.parameters={"max_connections": 200, "jit": false, \
                "random_page_cost": 1.1, "autovacuum_freeze_max_age": 400000000}'"""))
                .containsIgnoringWhitespaces(
                        "autovacuum_freeze_max_age: 400000000 jit: false max_connections: 200 random_page_cost: 1.1");
    }

    @Test
    void restrictsEveryRuleSelectorToTheRelease() throws Exception {
        String rules = SHELL.run(RULES + "--namespace shop");

        assertThat(rules)
                .contains(
                        "up{installation=\"holdfast\", namespace=\"shop\", job=",
                        "namespace: shop",
                        "{{ $labels.job }}")
                .doesNotContainPattern("\\w\\{(?!installation=\"holdfast\", namespace=\"shop\")")
                .contains("runbook_url: https://127.0.0.1:9000/runbooks/process-down.md");
        assertThat(SHELL.run(RULES + "--namespace shop --show-only templates/servicemonitor.yaml"))
                .contains("targetLabel: installation, replacement: \"holdfast\"");
    }

    @Test
    void customizesTheRules() throws Exception {
        assertThat(SHELL.run(RULES + "--set prometheusRule.alertLabels.team=platform"
                        + ",alerts.externalUrl=https://example.com/"
                        + " --set 'prometheusRule.disabledAlerts={HoldfastLatencyHigh}'"))
                .containsIgnoringWhitespaces("severity: critical team: platform")
                .contains("HoldfastErrorRatioHigh", "runbook_url: https://example.com/runbooks/process-down.md")
                .doesNotContain("HoldfastLatencyHigh");
        assertThat(SHELL.attempt(RULES + "--set 'prometheusRule.disabledAlerts={HoldfastTypo}'")
                        .errors())
                .contains("prometheusRule.disabledAlerts", "HoldfastTypo");
    }

    @Test
    void packagesTheDashboardsUnchanged() throws Exception {
        Path overview = RunningQuickstart.home().resolve("helm/holdfast/files/dashboards/holdfast-overview.json");

        assertThat(render(TEMPLATE + "--set grafanaDashboards.enabled=true,grafanaDashboards.namespace=grafana"
                        + " --show-only templates/dashboards.yaml"))
                .contains("grafana_dashboard: \"1\"", "namespace: \"grafana\"", "holdfast-traffic.json:")
                .containsIgnoringWhitespaces(Files.readString(overview));
    }

    @Test
    void treatsNullAsEmpty() throws Exception {
        assertThat(render(TEMPLATE + "--set pod.labels=null,pod.annotations=null,pod.env=null,gateway.config=null"))
                .contains("kind: Deployment");
    }

    @Test
    void keepsZeroAndEmptyOverrides() throws Exception {
        assertThat(render(TEMPLATE
                        + "--set-json 'postgresClusters.db.nodes=[{\"priority\":0}],postgresClusters.db.hba=[]'"
                        + " --set postgresClusters.db.requireTls=false"))
                .contains("priority: 0", "hba: []");
    }

    @Test
    void productionValuesRenderReproduciblyWithoutSecretsOrClusterRoles() throws Exception {
        String command = "helm template holdfast helm/holdfast -f helm/holdfast/values-production.yaml";

        assertThat(render(command))
                .isEqualTo(render(command))
                .contains("kind: ServiceMonitor", "kind: HorizontalPodAutoscaler", "kind: NetworkPolicy")
                .contains("component: store-ha", "config-map: holdfast-store-record")
                .doesNotContain("ClusterRole", "component: store\n");
        // The controller fills in the only Secrets.
        assertThat(render(command).split("\n---\n", -1))
                .filteredOn(manifest -> manifest.contains("\nkind: Secret\n"))
                .allSatisfy(secret ->
                        assertThat(secret).contains("holdfast.dev/tokens-of").doesNotContain("\ndata:"));
    }

    /** The API server rejects a change of a Secret's type. */
    @Test
    void renderingsWithoutClusterAccessDifferOnlyInSecretsOfDifferentTypes() throws Exception {
        List<String> first = List.of(render(TEMPLATE).split("\n---\n", -1));
        List<String> second = List.of(render(TEMPLATE).split("\n---\n", -1));

        assertThat(second)
                .filteredOn(manifest -> !first.contains(manifest))
                .anyMatch(manifest -> manifest.contains("store-encryption-keys: "))
                .allSatisfy(manifest -> {
                    assertThat(manifest).contains("\nkind: Secret\n").doesNotContain("helm.sh/hook");
                    assertThat(manifest.lines())
                            .filteredOn(line -> line.startsWith("type: "))
                            .singleElement()
                            .matches(type -> first.stream().noneMatch(other -> other.contains(type)));
                });
    }

    @Test
    void derivesTheSameTokenHashesAsGenerateSecrets(@TempDir Path directory) throws Exception {
        String secret = render(TEMPLATE);
        for (String key : List.of("service-token-previous", "service-token", "service-token-next")) {
            Files.writeString(directory.resolve(key), secretValue(secret, key));
        }
        SHELL.run("deploy/generate-secrets " + directory);
        for (String scope : List.of("service", "gateway-stats")) {
            String key = scope + "-token-sha256";
            assertThat(directory.resolve(key)).hasContent(secretValue(secret, key));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "--set store.external.url=jdbc:postgresql://store/holdfast,store.external.existingSecret=store"
            })
    void givesTheGatewayNoSecretButItsOwnToken(String values) throws Exception {
        List<String> gateways = Stream.of(render(TEMPLATE + values).split("\n---\n", -1))
                .filter(manifest -> manifest.contains("\nkind: Deployment\n"))
                .filter(manifest -> manifest.contains("name: holdfast-gateway\n"))
                .toList();

        assertThat(gateways).singleElement().asString().doesNotContain("HOLDFAST_STORE");
        assertThat(gateways.getFirst().lines().map(String::strip))
                .filteredOn(line -> line.startsWith("secretName: ") || line.contains("{secretName: "))
                .containsExactly(
                        "- {name: holdfast-tls, secret: {secretName: holdfast-tls-gateway}}",
                        "secretName: holdfast-auth");
        assertThat(gateways.getFirst().lines().map(String::strip))
                .map(line -> line.replaceFirst("^- ", ""))
                .filteredOn(line -> line.startsWith("key: ") && !line.endsWith("-sha256"))
                .containsExactly("key: gateway-token");
    }

    @Test
    void rotationKeepsTheOldAndTheNewTokenValidOnBothSides(@TempDir Path directory) throws Exception {
        SHELL.run("deploy/generate-secrets " + directory);
        Path token = directory.resolve("admin-token");
        Path hashes = directory.resolve("admin-token-sha256");
        String first = Files.readString(token);
        String firstHashes = Files.readString(hashes);
        String password = Files.readString(directory.resolve("store-password"));

        SHELL.run("deploy/generate-secrets --rotate " + directory);
        String second = Files.readString(token);
        assertThat(second).isNotEqualTo(first);
        assertThat(List.of(firstHashes, Files.readString(hashes)))
                .allSatisfy(accepted -> assertThat(accepted).contains(sha256(first), sha256(second)));

        SHELL.run("deploy/generate-secrets --rotate " + directory);
        assertThat(hashes).content().doesNotContain(sha256(first));
        assertThat(directory.resolve("store-password")).hasContent(password);
    }

    @Test
    void rotationCreatesNoKeyAndNeedsTokensThatAreAlreadyAccepted(@TempDir Path directory) throws Exception {
        SHELL.run("deploy/generate-secrets " + directory);
        Files.delete(directory.resolve("store-encryption-keys"));
        SHELL.run("deploy/generate-secrets --rotate " + directory);
        assertThat(directory.resolve("store-encryption-keys")).doesNotExist();

        String token = Files.readString(directory.resolve("admin-token"));
        Files.delete(directory.resolve("gateway-token-next"));
        assertThat(SHELL.attempt("deploy/generate-secrets --rotate " + directory)
                        .errors())
                .contains("gateway-token-next");
        assertThat(directory.resolve("admin-token")).hasContent(token);
    }

    @Test
    void completesAnInterruptedRotation(@TempDir Path directory) throws Exception {
        SHELL.run("deploy/generate-secrets " + directory);
        String next = Files.readString(directory.resolve("admin-token-next"));
        Path obstacle = Files.createDirectory(directory.resolve(".service-token.new"));
        assertThat(SHELL.attempt("deploy/generate-secrets --rotate " + directory)
                        .status())
                .isNotZero();
        Files.delete(obstacle);

        SHELL.run("deploy/generate-secrets --rotate " + directory);

        assertThat(directory.resolve("admin-token")).hasContent(next);
    }

    @Test
    void usesPlainHttpEverywhereWithoutTls() throws Exception {
        String manifests = render(TEMPLATE + "--set tls.enabled=false,tls.requireClientCertificates=false"
                + ",serviceMonitor.enabled=true,ingress.control.enabled=true,ingress.control.hosts={a.example}");
        // The Base64 text of a generated secret can contain any letters, including "tls".
        assertThat(manifests.replaceAll("\"[A-Za-z0-9+/]{54,}={0,2}\"", "<generated>"))
                .contains("http://holdfast-region-pods")
                .doesNotContainIgnoringCase("https", "tls");
    }

    @Test
    void leavesTheCertificatesToCertManager() throws Exception {
        assertThat(render(TEMPLATE + "--namespace shop --set tls.issuer=cert-manager,tls.issuerRef.name=internal"))
                .contains("secretName: holdfast-tls-pg-db", "holdfast-pg-db-2.shop.svc", "ipAddresses: [\"127.0.0.1\"]")
                .doesNotContain("tls.key: ");
    }

    @Test
    void securesPostgresAndTheStoreWithCertificates() throws Exception {
        String manifests = render(TEMPLATE + "--namespace shop --set tls.issuer=cert-manager,tls.issuerRef.name=ca"
                + ",tls.postgresHosts={db.example},postgresClusters.other.postgresql.listeners.readWrite=5434");

        assertThat(manifests)
                .containsPattern(
                        "commonName: holdfast-tls-pg-db\\s+dnsNames: .*\"holdfast-postgres.shop.svc\".*\"db.example\"")
                .containsPattern("commonName: holdfast-tls-store\\s+dnsNames: .\"holdfast-store\"")
                .containsPattern("monitor:\\s+- holdfast-tls-health\\s+nodes:\\s+- holdfast-tls-pg-db\\s")
                .containsPattern("node-control-common-names:\\s+- holdfast-tls-failover\\s")
                .contains("holdfast-tls-pg-{cluster}", "superuser-access: false", "hostnossl all all all reject")
                .contains("holdfast-store:5432/holdfast?user=holdfast_store&sslmode=verify-full")
                .doesNotContain("HOLDFAST_STORE_PASSWORD", "HOLDFAST_AGENT_POSTGRES_PASSWORD");
    }

    @Test
    void generatesACertificateOnceAndKeepsItsAuthority(@TempDir Path directory) throws Exception {
        String generate = "deploy/generate-certificate %1$s/ca %1$s/db db db-1 127.0.0.1".formatted(directory);
        Path certificate = directory.resolve("db/tls.crt");
        SHELL.run(generate);
        String first = Files.readString(certificate);
        Files.copy(directory.resolve("db/ca.crt"), directory.resolve("trusted.crt"));

        SHELL.run(generate);
        assertThat(certificate).hasContent(first);
        Files.delete(certificate);
        SHELL.run(generate);

        assertThat(certificate).content().isNotEqualTo(first);
        SHELL.run("openssl verify -x509_strict -purpose sslclient -verify_hostname db-1 -verify_ip 127.0.0.1 -CAfile "
                + directory.resolve("trusted.crt") + " " + certificate);
    }

    private static String sha256(String token) throws Exception {
        return SHELL.run("printf %s " + token + " | sha256sum | cut -c 1-64");
    }

    @Test
    void generatesTheEncryptionKeyAndRequiresItUnlessTheSecretIsTheOperators(@TempDir Path directory) throws Exception {
        SHELL.run("deploy/generate-secrets " + directory);
        assertThat(directory.resolve("store-encryption-keys")).content().matches("[0-9a-f]{64}");

        String generated = render(TEMPLATE);
        assertThat(secretValue(generated, "store-encryption-keys")).matches("[A-Za-z0-9]{40}");
        assertThat(generated.split("key: store-encryption-keys\\s+name: holdfast-store-keys\\s+optional: false", -1))
                .hasSize(4);
        assertThat(render(TEMPLATE + "--set auth.existingSecret=mine"))
                .containsPattern("key: store-encryption-keys\\s+name: mine\\s+optional: true");
    }

    private static String secretValue(String manifest, String key) {
        Matcher value = Pattern.compile(" " + key + ": \"(.+)\"").matcher(manifest);
        assertThat(value.find()).as(key).isTrue();
        return new String(Base64.getDecoder().decode(value.group(1)), StandardCharsets.UTF_8);
    }
}
