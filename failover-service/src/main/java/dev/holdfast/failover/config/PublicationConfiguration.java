package dev.holdfast.failover.config;

import dev.holdfast.failover.primary.PrimaryLoop;
import dev.holdfast.failover.publication.MissingPlace;
import dev.holdfast.failover.publication.PublicationDesk;
import dev.holdfast.failover.publication.PublicationLoop;
import dev.holdfast.failover.publication.PublicationMetrics;
import dev.holdfast.failover.publication.PublicationPlace;
import dev.holdfast.failover.publication.PublicationPlaces;
import dev.holdfast.failover.publication.dns.DnsPlace;
import dev.holdfast.failover.publication.dns.DnsServer;
import dev.holdfast.failover.publication.kubernetes.KubernetesPlace;
import dev.holdfast.failover.publication.kubernetes.LazyClient;
import dev.holdfast.model.publication.Publication;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.HeldLease;
import dev.holdfast.platform.store.Leases;
import dev.holdfast.platform.store.StoreUnavailableException;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Redundancy;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Wires the publishing of endpoints. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({PublicationSettings.class, DnsSettings.class, KubernetesSettings.class})
class PublicationConfiguration {

    /** How long the names of clusters without a primary stay as they are when the replica that keeps them dies. */
    private static final Duration STEERING_LEASE = Duration.ofSeconds(3);

    private static boolean hasPrimary(ClusterState state, ClusterId cluster) {
        return Optional.ofNullable(state.clusters().get(cluster))
                .filter(members -> members.cluster().settings().redundancy() == Redundancy.ACTIVE_PASSIVE)
                .isPresent();
    }

    /** While the store is away nobody keeps them, and what is published stays. */
    private static boolean holds(HeldLease lease) {
        try {
            return lease.current().isPresent();
        } catch (StoreUnavailableException e) {
            return false;
        }
    }

    /** Opens nothing by itself. */
    @Bean
    LazyClient kubernetesClient(KubernetesSettings kubernetesSettings) {
        return new LazyClient(kubernetesSettings::toClient);
    }

    @Bean
    PublicationPlaces publicationPlaces(
            DnsSettings dnsSettings,
            KubernetesSettings kubernetesSettings,
            LazyClient kubernetesClient,
            ClusterStateReplica replica) {
        Optional<DnsServer> dnsServer = dnsSettings.toServer();
        Optional<LazyClient> client = kubernetesSettings.enabled() ? Optional.of(kubernetesClient) : Optional.empty();
        return members -> {
            ClusterId cluster = members.cluster().id();
            Optional<Publication> publish = members.cluster().settings().publish();
            return Stream.concat(
                            publish
                                    .flatMap(Publication::dns)
                                    .map(declared -> dns(cluster, declared, dnsServer, replica))
                                    .stream(),
                            publish
                                    .flatMap(Publication::kubernetes)
                                    .map(declared -> kubernetes(cluster, declared, client))
                                    .stream())
                    .toList();
        };
    }

    private static PublicationPlace dns(
            ClusterId cluster, Publication.Dns declared, Optional<DnsServer> server, ClusterStateReplica replica) {
        return server.<PublicationPlace>map(known -> new DnsPlace(cluster, declared, known, replica::state))
                .orElseGet(
                        () -> new MissingPlace("DNS zone " + declared.zone(), "dns", "holdfast.failover.dns.server"));
    }

    private static PublicationPlace kubernetes(
            ClusterId cluster, Publication.Kubernetes declared, Optional<LazyClient> client) {
        return client.<PublicationPlace>map(known -> new KubernetesPlace(cluster, declared, known))
                .orElseGet(() -> new MissingPlace(
                        "Kubernetes namespace " + declared.namespace(),
                        "kubernetes",
                        "holdfast.failover.kubernetes.enabled"));
    }

    @Bean
    PublicationDesk publicationDesk(ClusterStateStore store, PublicationPlaces publicationPlaces) {
        return new PublicationDesk(store, publicationPlaces);
    }

    @Bean
    PublicationLoop publicationLoop(
            ClusterStateStore store,
            Leases leases,
            ClusterStateReplica replica,
            PrimaryLoop primaryLoop,
            PublicationPlaces publicationPlaces,
            PublicationSettings settings,
            MeterRegistry registry) {
        HeldLease steering = new HeldLease(
                leases, "steering", "failover-service-" + UUID.randomUUID(), STEERING_LEASE, System::nanoTime);
        return new PublicationLoop(
                new PublicationLoop.SharedState(
                        store,
                        replica,
                        cluster -> hasPrimary(replica.state(), cluster) ? primaryLoop.keeps(cluster) : holds(steering)),
                publicationPlaces,
                settings.timings(),
                InstantSource.system(),
                System::nanoTime,
                new PublicationMetrics(registry));
    }
}
