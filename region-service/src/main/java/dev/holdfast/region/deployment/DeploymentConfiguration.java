package dev.holdfast.region.deployment;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.platform.access.ClusterOwnership;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.secret.SecretFiles;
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
import java.util.concurrent.Executor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configures deployment execution. */
@Configuration(proxyBeanMethods = false)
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

    @Bean
    HostAgentClients hostAgents(HttpClients clients, DeploymentSettings settings, SecretFiles secrets) {
        return new HostAgentClients(
                clients.withConnectTimeout(settings.connectTimeout()), settings.responseTimeout(), secrets);
    }

    @Bean
    HostDeployer hostDeployer(HostAgentClients clients, DeploymentSettings settings, Executor calls) {
        return new HostDeployer(clients::clientFor, calls, System::nanoTime, settings.hostLostAfter());
    }

    @Bean
    KubernetesDeployer kubernetesDeployer(KubernetesSettings settings, Executor calls, SecretFiles secrets) {
        Map<RegionId, KubernetesClient> clients = new HashMap<>();
        settings.regions().forEach((region, clusterAccess) -> clients.put(region, settings.newClient(clusterAccess)));
        return new KubernetesDeployer(clients, calls, System::nanoTime, secrets);
    }

    @Bean
    WorkloadReconciler workloadReconciler(
            ReconcilerRuntime runtime,
            HostDeployer hosts,
            KubernetesDeployer kubernetes,
            NodeTraffic gateways,
            RegionTraffic traffic,
            WriteExecutor writes,
            DeploymentSettings settings) {
        SecureRandom random = new SecureRandom();
        WorkloadReconciler reconciler = new WorkloadReconciler(
                runtime,
                hosts,
                kubernetes,
                gateways,
                traffic::trafficRates,
                () -> randomSuffix(random),
                settings.interval());
        // Do not wait for the state replica after a local write, because the client might be waiting for a rollback.
        writes.onWrite(reconciler::onStoreChanged);
        return reconciler;
    }

    private static String randomSuffix(SecureRandom random) {
        StringBuilder suffix = new StringBuilder();
        while (suffix.length() < SUFFIX_LENGTH) {
            suffix.append(Character.forDigit(random.nextInt(SUFFIX_BASE), SUFFIX_BASE));
        }
        return suffix.toString();
    }
}
