package dev.holdfast.region.runner;

import dev.holdfast.api.GatewayTrafficApi;
import dev.holdfast.api.access.AccessSettings;
import dev.holdfast.client.HttpClients;
import dev.holdfast.discovery.ServiceDirectory;
import dev.holdfast.discovery.ServiceDiscoveryConfiguration;
import dev.holdfast.discovery.ServiceId;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.HeldLease;
import dev.holdfast.platform.store.Leases;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.region.host.HostAgents;
import dev.holdfast.region.kubernetes.KubernetesDesk;
import dev.holdfast.region.kubernetes.KubernetesSettings;
import dev.holdfast.region.load.TrafficDesk;
import dev.holdfast.region.request.Writes;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.client.RestClient;

/** Wires the carrying out of deployments. */
@Configuration(proxyBeanMethods = false)
@Import(ServiceDiscoveryConfiguration.class)
@EnableConfigurationProperties({DeploymentSettings.class, AccessSettings.class, KubernetesSettings.class})
class RunnerConfiguration {

    /** How long deployments wait when the replica that carries them out dies. */
    private static final Duration LEASE_TIME_TO_LIVE = Duration.ofSeconds(3);

    /** Five of these tell sixty million apart. */
    private static final int SUFFIX_LENGTH = 5;

    private static final int SUFFIX_BASE = 36;

    /** One virtual thread for each call; hosts and gateways bound how many there are. */
    @Bean(destroyMethod = "shutdownNow")
    ExecutorService deploymentCalls() {
        return Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("deployment-call-", 0).factory());
    }

    @Bean
    HostAgents hostAgents(RestClient.Builder builder, DeploymentSettings settings, AccessSettings access) {
        return new HostAgents(
                new HttpClients(builder, settings.connectTimeout(), access.serviceToken()), settings.answerTimeout());
    }

    @Bean
    HostDesk hostDesk(HostAgents agents, DeploymentSettings settings, ExecutorService deploymentCalls) {
        return new HostDesk(agents::at, deploymentCalls, System::nanoTime, settings.hostLostAfter());
    }

    @Bean
    KubernetesDesk kubernetesDesk(KubernetesSettings settings, ExecutorService deploymentCalls) {
        Map<RegionId, KubernetesClient> clients = new HashMap<>();
        settings.regions().forEach((region, source) -> clients.put(region, settings.client(source)));
        return new KubernetesDesk(clients, deploymentCalls, System::nanoTime);
    }

    @Bean
    GatewayDesk gatewayDesk(
            RestClient.Builder builder,
            DeploymentSettings settings,
            ServiceDirectory services,
            AccessSettings access,
            ExecutorService deploymentCalls) {
        HttpClients clients = new HttpClients(builder, settings.connectTimeout(), access.serviceToken());
        return new GatewayDesk(
                clients.byAddress(
                        GatewayTrafficApi.class, services.addresses(ServiceId.GATEWAYS), settings.answerTimeout()),
                deploymentCalls);
    }

    @Bean
    WorkloadRunner workloadRunner(
            ClusterStateStore store,
            Leases leases,
            ClusterStateReplica replica,
            HostDesk hosts,
            KubernetesDesk kubernetes,
            GatewayDesk gateways,
            TrafficDesk traffic,
            Writes writes,
            DeploymentSettings settings) {
        SecureRandom random = new SecureRandom();
        return new WorkloadRunner(
                        store,
                        new HeldLease(
                                leases,
                                "deployments",
                                "region-service-" + UUID.randomUUID(),
                                LEASE_TIME_TO_LIVE,
                                System::nanoTime),
                        new WorkloadRunner.Reach(hosts, kubernetes, gateways, traffic::traffic),
                        () -> suffix(random),
                        settings.interval(),
                        Thread.ofPlatform().name("deployments").factory())
                .follow(replica, writes);
    }

    private static String suffix(SecureRandom random) {
        StringBuilder suffix = new StringBuilder();
        while (suffix.length() < SUFFIX_LENGTH) {
            suffix.append(Character.forDigit(random.nextInt(SUFFIX_BASE), SUFFIX_BASE));
        }
        return suffix.toString();
    }
}
