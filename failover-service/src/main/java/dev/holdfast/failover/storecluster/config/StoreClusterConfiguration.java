package dev.holdfast.failover.storecluster.config;

import dev.holdfast.failover.client.KubernetesClients;
import dev.holdfast.failover.primary.FailoverClients;
import dev.holdfast.failover.primary.PrimaryReconciler;
import dev.holdfast.failover.primary.TakeoverReconciler;
import dev.holdfast.failover.promotion.model.StorePlacement;
import dev.holdfast.failover.storecluster.StoreAgents;
import dev.holdfast.failover.storecluster.StoreJournal;
import dev.holdfast.failover.storecluster.StorePlacementReconciler;
import dev.holdfast.failover.storecluster.StoreReconciler;
import dev.holdfast.failover.storecluster.consensus.ConfigMapRegister;
import dev.holdfast.failover.storecluster.consensus.ConsensusException;
import dev.holdfast.failover.storecluster.consensus.ConsensusRegister;
import dev.holdfast.failover.storecluster.consensus.EtcdRegister;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslManagerBundle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Configures the store cluster if any of its settings is present. */
@Configuration(proxyBeanMethods = false)
@Conditional(StoreClusterConfiguration.HasSettings.class)
@EnableConfigurationProperties(StoreClusterSettings.class)
@Import({StoreReconciler.class, StoreJournal.class})
class StoreClusterConfiguration {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    @Bean
    ConsensusRegister storeRegister(StoreClusterSettings settings, SslBundles bundles) {
        StoreClusterSettings.Kubernetes kubernetes = settings.kubernetes();
        if (kubernetes.configMap().isPresent()) {
            return new ConfigMapRegister(
                    KubernetesClients.withoutRetries(settings.timeout()),
                    kubernetes.namespace(),
                    kubernetes.configMap().get());
        }
        StoreClusterSettings.Etcd etcd = settings.etcd();
        // An unknown bundle fails the startup instead of the first request.
        etcd.sslBundle().ifPresent(bundles::getBundle);
        return new EtcdRegister(
                etcd.endpoints(), etcd.key(), settings.timeout(), () -> etcdClient(etcd, bundles), System::nanoTime);
    }

    @Bean
    TakeoverReconciler takeoverReconciler(PrimaryReconciler primaries, ClusterStateReplica replica) {
        return new TakeoverReconciler(primaries, replica, InstantSource.system());
    }

    /** A node of the store whose zone is unknown may share it with any primary. */
    @Bean
    StoreAgents storeAgents(StoreClusterSettings settings, FailoverClients clients, TakeoverReconciler takeover) {
        return new StoreAgents(
                settings.members(),
                settings.addresses(),
                clients,
                POLL_INTERVAL,
                InstantSource.system(),
                System::nanoTime,
                late -> takeover.suspect(
                        zone -> late.stream().anyMatch(node -> node.isIn(zone) || !settings.hasPlacement())));
    }

    @Bean
    StorePlacementReconciler storePlacementReconciler(
            StoreReconciler store,
            ClusterStateStore state,
            ClusterStateReplica replica,
            StoreClusterSettings settings) {
        return new StorePlacementReconciler(store, state, replica, settings.hasPlacement());
    }

    /** Without this bean, readiness reports the effect of a site's loss on the store as unknown. */
    @Bean
    @Nullable
    StorePlacement storePlacement(StoreClusterSettings settings) {
        return settings.hasPlacement() ? new StorePlacement(settings.members()) : null;
    }

    /** Looks the bundle up for each connection, which then uses a rotated certificate. */
    private static ClientBuilder etcdClient(StoreClusterSettings.Etcd etcd, SslBundles bundles) {
        ClientBuilder builder = Client.builder();
        etcd.username().ifPresent(user -> builder.user(ByteSequence.from(user, StandardCharsets.UTF_8)));
        etcd.password().ifPresent(password -> builder.password(ByteSequence.from(password, StandardCharsets.UTF_8)));
        if (etcd.sslBundle().isEmpty()) {
            return builder;
        }
        SslManagerBundle managers = bundles.getBundle(etcd.sslBundle().get()).getManagers();
        try {
            return builder.sslContext(context -> context.keyManager(managers.getKeyManagerFactory())
                    .trustManager(managers.getTrustManagerFactory()));
        } catch (SSLException e) {
            throw new ConsensusException(
                    "cannot use " + StoreClusterSettings.PREFIX + ".etcd.ssl-bundle: " + e.getMessage(), e);
        }
    }

    /** Matches incomplete settings too, so that they fail the startup instead of being ignored. */
    static final class HasSettings implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return Binder.get(context.getEnvironment())
                    .bind(StoreClusterSettings.PREFIX, Bindable.mapOf(String.class, Object.class))
                    .isBound();
        }
    }
}
