package dev.holdfast.region.deployment;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.platform.access.ClusterOwnership;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.client.TrafficClient;
import dev.holdfast.platform.discovery.TrafficClientConfiguration;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.write.WriteExecutor;
import dev.holdfast.region.deployment.host.HostAgentClients;
import dev.holdfast.region.deployment.kubernetes.KubernetesDeployer;
import dev.holdfast.region.deployment.kubernetes.KubernetesSettings;
import dev.holdfast.region.load.RegionTraffic;
import dev.holdfast.region.model.deployment.DeploymentId;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.client.RestClient;

/** Configures deployment execution. */
@Configuration(proxyBeanMethods = false)
@Import(TrafficClientConfiguration.class)
@EnableConfigurationProperties({DeploymentSettings.class, KubernetesSettings.class})
class DeploymentConfiguration {

    /** Five base-36 characters give about 60 million distinct suffixes. */
    private static final int SUFFIX_LENGTH = 5;

    private static final int SUFFIX_BASE = 36;

    @Bean
    ClusterOwnership deploymentOwnership() {
        return new ClusterOwnership(
                "deployments",
                (_, id) ->
                        Optional.of(new ClusterId(new DeploymentId(id).value().replaceFirst("-\\d+$", ""))));
    }

    /** Runs each call on a virtual thread; the number of hosts bounds the concurrency. */
    @Bean(destroyMethod = "shutdownNow")
    ExecutorService deploymentCalls() {
        return Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("deployment-call-", 0).factory());
    }

    @Bean
    HostAgentClients hostAgents(
            RestClient.Builder builder, DeploymentSettings settings, Credentials credentials, SecretFiles secrets) {
        return new HostAgentClients(
                new HttpClients(builder, settings.connectTimeout(), credentials), settings.responseTimeout(), secrets);
    }

    @Bean
    HostDeployer hostDeployer(HostAgentClients clients, DeploymentSettings settings, ExecutorService deploymentCalls) {
        return new HostDeployer(clients::clientFor, deploymentCalls, System::nanoTime, settings.hostLostAfter());
    }

    @Bean
    KubernetesDeployer kubernetesDeployer(
            KubernetesSettings settings, ExecutorService deploymentCalls, SecretFiles secrets) {
        Map<RegionId, KubernetesClient> clients = new HashMap<>();
        settings.regions().forEach((region, clusterAccess) -> clients.put(region, settings.newClient(clusterAccess)));
        return new KubernetesDeployer(clients, deploymentCalls, System::nanoTime, secrets);
    }

    @Bean
    WorkloadReconciler workloadReconciler(
            ReconcilerRuntime runtime,
            HostDeployer hosts,
            KubernetesDeployer kubernetes,
            TrafficClient gateways,
            RegionTraffic traffic,
            DeploymentSettings settings) {
        SecureRandom random = new SecureRandom();
        return new WorkloadReconciler(
                runtime,
                hosts,
                kubernetes,
                new NodeTraffic(gateways),
                traffic::trafficRates,
                () -> randomSuffix(random),
                settings.interval());
    }

    @Bean
    Controller<?> workloadController(WorkloadReconciler reconciler, ClusterStateReplica replica, WriteExecutor writes) {
        replica.onChange(_ -> reconciler.onStoreChanged());
        reconciler.controller().refreshKeysOnChange(replica);
        // Do not wait for the state replica after a local write, because the client might be waiting for a rollback.
        writes.onWrite(reconciler::onStoreChanged);
        return reconciler.controller();
    }

    private static String randomSuffix(SecureRandom random) {
        StringBuilder suffix = new StringBuilder();
        while (suffix.length() < SUFFIX_LENGTH) {
            suffix.append(Character.forDigit(random.nextInt(SUFFIX_BASE), SUFFIX_BASE));
        }
        return suffix.toString();
    }
}
