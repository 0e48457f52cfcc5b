package dev.holdfast.failover.config;

import dev.holdfast.failover.primary.PrimaryControlLoop;
import dev.holdfast.failover.publication.EndpointProvider;
import dev.holdfast.failover.publication.EndpointProviders;
import dev.holdfast.failover.publication.PublicationMetrics;
import dev.holdfast.failover.publication.PublicationQueries;
import dev.holdfast.failover.publication.PublicationReconciler;
import dev.holdfast.failover.publication.UnconfiguredEndpointProvider;
import dev.holdfast.failover.publication.dns.DnsClient;
import dev.holdfast.failover.publication.dns.DnsEndpointProvider;
import dev.holdfast.failover.publication.kubernetes.KubernetesEndpointProvider;
import dev.holdfast.failover.publication.kubernetes.LazyKubernetesClient;
import dev.holdfast.model.publication.Publication;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Redundancy;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.Leases;
import dev.holdfast.platform.store.RenewingLease;
import dev.holdfast.platform.store.StoreUnavailableException;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configures the beans that publish endpoints. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({PublicationSettings.class, DnsSettings.class, KubernetesSettings.class})
class PublicationConfiguration {

    /** How long the records of clusters without a primary are not updated after the replica that owns them fails. */
    private static final Duration STEERING_LEASE_TTL = Duration.ofSeconds(3);

    private static boolean hasPrimary(ClusterState state, ClusterId cluster) {
        return Optional.ofNullable(state.clusters().get(cluster))
                .filter(clusterSnapshot ->
                        clusterSnapshot.cluster().settings().redundancy() == Redundancy.ACTIVE_PASSIVE)
                .isPresent();
    }

    /** While the store is unavailable, no replica holds the lease and the published endpoints remain unchanged. */
    private static boolean holdsLease(RenewingLease lease) {
        try {
            return lease.current().isPresent();
        } catch (StoreUnavailableException e) {
            return false;
        }
    }

    /** Does not connect until it is first used. */
    @Bean
    LazyKubernetesClient kubernetesClient(KubernetesSettings kubernetesSettings) {
        return new LazyKubernetesClient(kubernetesSettings::toClient);
    }

    @Bean
    EndpointProviders endpointProviders(
            DnsSettings dnsSettings,
            KubernetesSettings kubernetesSettings,
            LazyKubernetesClient kubernetesClient,
            ClusterStateReplica replica) {
        Optional<DnsClient> dnsClient = dnsSettings.toServer();
        Optional<LazyKubernetesClient> client =
                kubernetesSettings.enabled() ? Optional.of(kubernetesClient) : Optional.empty();
        return clusterSnapshot -> {
            ClusterId cluster = clusterSnapshot.cluster().id();
            Optional<Publication> publish = clusterSnapshot.cluster().settings().publish();
            return Stream.concat(
                            publish
                                    .flatMap(Publication::dns)
                                    .map(declared -> dns(cluster, declared, dnsClient, replica))
                                    .stream(),
                            publish
                                    .flatMap(Publication::kubernetes)
                                    .map(declared -> kubernetes(cluster, declared, client))
                                    .stream())
                    .toList();
        };
    }

    private static EndpointProvider dns(
            ClusterId cluster, Publication.Dns declared, Optional<DnsClient> client, ClusterStateReplica replica) {
        return client.<EndpointProvider>map(known -> new DnsEndpointProvider(cluster, declared, known, replica::state))
                .orElseGet(() -> new UnconfiguredEndpointProvider(
                        "DNS zone " + declared.zone(), "dns", "holdfast.failover.dns.server"));
    }

    private static EndpointProvider kubernetes(
            ClusterId cluster, Publication.Kubernetes declared, Optional<LazyKubernetesClient> client) {
        return client.<EndpointProvider>map(known -> new KubernetesEndpointProvider(cluster, declared, known))
                .orElseGet(() -> new UnconfiguredEndpointProvider(
                        "Kubernetes namespace " + declared.namespace(),
                        "kubernetes",
                        "holdfast.failover.kubernetes.enabled"));
    }

    @Bean
    PublicationQueries publicationQueries(ClusterStateStore store, EndpointProviders endpointProviders) {
        return new PublicationQueries(store, endpointProviders);
    }

    @Bean
    PublicationReconciler publicationLoop(
            ClusterStateStore store,
            Leases leases,
            ClusterStateReplica replica,
            PrimaryControlLoop primaryControlLoop,
            EndpointProviders endpointProviders,
            PublicationSettings settings,
            MeterRegistry registry) {
        RenewingLease steering = new RenewingLease(
                leases, "steering", "failover-service-" + UUID.randomUUID(), STEERING_LEASE_TTL, System::nanoTime);
        return new PublicationReconciler(
                new PublicationReconciler.SharedState(
                        store,
                        replica,
                        cluster -> hasPrimary(replica.state(), cluster)
                                ? primaryControlLoop.owns(cluster)
                                : holdsLease(steering)),
                endpointProviders,
                settings.timings(),
                InstantSource.system(),
                System::nanoTime,
                new PublicationMetrics(registry));
    }
}
