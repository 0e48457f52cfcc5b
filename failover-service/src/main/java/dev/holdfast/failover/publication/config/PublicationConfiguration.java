package dev.holdfast.failover.publication.config;

import dev.holdfast.failover.config.FailoverSettings;
import dev.holdfast.failover.publication.EndpointProvider;
import dev.holdfast.failover.publication.EndpointProviders;
import dev.holdfast.failover.publication.PublicationTimings;
import dev.holdfast.failover.publication.UnconfiguredEndpointProvider;
import dev.holdfast.failover.publication.dns.DnsClient;
import dev.holdfast.failover.publication.dns.DnsEndpointProvider;
import dev.holdfast.failover.publication.kubernetes.KubernetesEndpointProvider;
import dev.holdfast.failover.publication.kubernetes.LazyKubernetesClient;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.publication.Publication;
import dev.holdfast.platform.store.ClusterStateReplica;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configures the beans that publish endpoints. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({PublicationSettings.class, DnsSettings.class, KubernetesPublicationSettings.class})
class PublicationConfiguration {

    /** Does not connect until it is first used. */
    @Bean
    LazyKubernetesClient kubernetesClient(KubernetesPublicationSettings kubernetesSettings) {
        return new LazyKubernetesClient(kubernetesSettings::toClient);
    }

    @Bean
    EndpointProviders endpointProviders(
            DnsSettings dnsSettings,
            KubernetesPublicationSettings kubernetesSettings,
            LazyKubernetesClient kubernetesClient,
            ClusterStateReplica replica) {
        Optional<DnsClient> dnsClient = dnsSettings.toServer();
        Optional<LazyKubernetesClient> client =
                kubernetesSettings.enabled() ? Optional.of(kubernetesClient) : Optional.empty();
        return snapshot -> {
            ClusterId cluster = snapshot.cluster().id();
            Optional<Publication> publish = snapshot.cluster().spec().publish();
            Optional<EndpointProvider> dns = publish.flatMap(Publication::dns)
                    .map(declared -> dnsProvider(cluster, declared, dnsClient, replica));
            Optional<EndpointProvider> kubernetes = publish.flatMap(Publication::kubernetes)
                    .map(declared -> kubernetesProvider(cluster, declared, client));
            return Stream.concat(dns.stream(), kubernetes.stream()).toList();
        };
    }

    private static EndpointProvider dnsProvider(
            ClusterId cluster, Publication.Dns declared, Optional<DnsClient> client, ClusterStateReplica replica) {
        return client.<EndpointProvider>map(known -> new DnsEndpointProvider(cluster, declared, known, replica::state))
                .orElseGet(() -> new UnconfiguredEndpointProvider(
                        "DNS zone " + declared.zone(), "dns", "holdfast.failover.dns.server"));
    }

    private static EndpointProvider kubernetesProvider(
            ClusterId cluster, Publication.Kubernetes declared, Optional<LazyKubernetesClient> client) {
        return client.<EndpointProvider>map(known -> new KubernetesEndpointProvider(cluster, declared, known))
                .orElseGet(() -> new UnconfiguredEndpointProvider(
                        "Kubernetes namespace " + declared.namespace(),
                        "kubernetes",
                        "holdfast.failover.kubernetes.enabled"));
    }

    @Bean
    PublicationTimings publicationTimings(PublicationSettings settings, FailoverSettings failover) {
        return settings.timings(failover.leaseTimeToLive());
    }
}
