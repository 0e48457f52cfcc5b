package dev.holdfast.region.synchronization;

import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.Leases;
import dev.holdfast.platform.store.RenewingLease;
import java.time.Duration;
import java.util.UUID;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class SynchronizationConfiguration {

    /** How long joining nodes wait after the replica that holds the lease crashes. */
    private static final Duration LEASE_TIME_TO_LIVE = Duration.ofSeconds(5);

    @Bean(initMethod = "start", destroyMethod = "close")
    ClusterStateReplica clusterStateReplica(ClusterStateStore store) {
        return new ClusterStateReplica(
                store,
                ClusterState.EMPTY,
                Thread.ofPlatform().name("cluster-state").daemon().factory(),
                ClusterStateReplica.BATCH_DELAY);
    }

    @Bean
    SynchronizationHookClient synchronizationHookClient() {
        return new SynchronizationHookClient();
    }

    @Bean
    SynchronizationReconciler synchronizationReconciler(
            ClusterStateReplica replica, ClusterStateStore store, Leases leases, SynchronizationHookClient hooks) {
        RenewingLease lease = new RenewingLease(
                leases, "synchronization", "region-service-" + UUID.randomUUID(), LEASE_TIME_TO_LIVE, System::nanoTime);
        return new SynchronizationReconciler(
                replica,
                lease,
                hooks,
                new SynchronizationRecorder(store),
                Thread.ofVirtual().name("synchronization-", 0).factory(),
                System::nanoTime);
    }
}
