package dev.holdfast.region.deployment.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.platform.discovery.ServiceDirectory;
import dev.holdfast.platform.discovery.ServiceDiscoveryConfiguration;
import dev.holdfast.platform.discovery.ServiceId;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.assertj.core.api.ListAssert;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;

/** Tests discovery and ConfigMap import against a real API server, with only the documented permissions. */
@Tag("system")
@ExtendWith(KubernetesAvailableCondition.class)
class SpringCloudKubernetesIT {

    /** The Service is named {@code localhost} so that its name resolves without a cluster DNS server. */
    private static final String RESOURCES = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: Role
            metadata: {name: holdfast}
            rules:
              - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch]}
              - {apiGroups: [""], resources: [configmaps], verbs: [get], resourceNames: [settings, missing]}
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: holdfast}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdfast}
            subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: restricted}]
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: localhost}
            spec: {clusterIP: None, ports: [{name: http, port: 9000}]}
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: settings}
            data: {application.yaml: "server.port: 1234"}
            """;

    @Test
    void discoverySurvivesApiServerOutagesAndConfigMapImportFailsFast(@TempDir Path directory) throws Exception {
        try (KubernetesControlPlane cluster = KubernetesControlPlane.start(directory)) {
            cluster.client().resourceList(RESOURCES).create();
            publish(cluster, "{addresses: [10.9.0.1]}");
            cluster.killApiServer();
            new ApplicationContextRunner()
                    .withUserConfiguration(ServiceDiscoveryConfiguration.class)
                    .withSystemProperties("kubeconfig=" + cluster.restrictedKubeconfig())
                    .withPropertyValues(
                            "holdfast.discovery.type=kubernetes",
                            "holdfast.discovery.namespace=default",
                            "holdfast.services.region=http://localhost:9000",
                            "holdfast.services.health=http://localhost:9000",
                            "holdfast.services.failover=http://localhost:9000",
                            "holdfast.services.gateways=http://localhost:9000")
                    .run(context -> {
                        ServiceDirectory services = context.getBean(ServiceDirectory.class);
                        awaitHosts(services, hosts -> hosts.contains("127.0.0.1"));
                        assertThatThrownBy(() -> importPort("settings")).hasStackTraceContaining("ConnectException");

                        cluster.restartApiServer();
                        awaitHosts(services, hosts -> hosts.containsExactly("10.9.0.1"));
                        verifyConfigMapImport();
                        verifyUpdatesAcrossAnOutage(cluster, services);
                    });
        }
    }

    private static void verifyConfigMapImport() {
        assertThat(importPort("settings")).isEqualTo("1234");
        assertThatThrownBy(() -> importPort("missing")).hasMessageContaining("missing or empty");
        assertThatThrownBy(() -> importPort("other")).hasStackTraceContaining("forbidden");
    }

    private static void verifyUpdatesAcrossAnOutage(KubernetesControlPlane cluster, ServiceDirectory services)
            throws Exception {
        publish(cluster, "{addresses: [10.9.0.1]}, {addresses: [10.9.0.2]}");
        awaitHosts(services, hosts -> hosts.containsExactly("10.9.0.1", "10.9.0.2"));

        cluster.killApiServer();
        awaitHosts(services, hosts -> hosts.contains("10.9.0.1", "10.9.0.2", "127.0.0.1"));

        cluster.restartApiServer();
        publish(cluster, "{addresses: [10.9.0.3]}");
        awaitHosts(services, hosts -> hosts.containsExactly("10.9.0.3"));
        publish(cluster, "");
        awaitHosts(services, hosts -> hosts.isEmpty());
    }

    private static void publish(KubernetesControlPlane cluster, String readyAddresses) {
        String endpoints = """
                apiVersion: discovery.k8s.io/v1
                kind: EndpointSlice
                metadata: {name: localhost, labels: {kubernetes.io/service-name: localhost}}
                addressType: IPv4
                endpoints: [{addresses: [10.9.0.99], conditions: {ready: false}}, %s]
                """.formatted(readyAddresses);
        cluster.client().resource(endpoints).forceConflicts().serverSideApply();
    }

    private static void awaitHosts(ServiceDirectory services, Consumer<ListAssert<String>> assertion) {
        Supplier<List<URI>> gateways = services.addresses(ServiceId.GATEWAYS);
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertion.accept(
                        assertThat(gateways.get().stream().map(URI::getHost).toList())));
    }

    private static String importPort(String configMap) {
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(ServiceDiscoveryConfiguration.class)
                .web(WebApplicationType.NONE)
                .run(
                        "--spring.main.cloud-platform=kubernetes",
                        "--spring.config.import=kubernetes:",
                        "--spring.cloud.kubernetes.config.namespace=default",
                        "--spring.cloud.kubernetes.config.name=" + configMap)) {
            return context.getEnvironment().getRequiredProperty("server.port");
        }
    }
}
