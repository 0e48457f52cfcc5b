package dev.holdfast.region.synchronization;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.tls.ClientBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class SynchronizationConfiguration {

    @Bean(initMethod = "start", destroyMethod = "close")
    ClusterStateReplica clusterStateReplica(ClusterStateStore store) {
        return new ClusterStateReplica(
                store,
                ClusterState.EMPTY,
                Thread.ofPlatform().name("cluster-state").daemon().factory(),
                ClusterStateReplica.BATCH_DELAY);
    }

    @Bean
    SynchronizationHookClient synchronizationHookClient(ClientBundles bundles) {
        return new SynchronizationHookClient(bundles);
    }

    @Bean
    Controller<?> synchronizationController(
            ReconcilerRuntime runtime, ClusterStateReplica replica, SynchronizationHookClient hooks) {
        Controller<ClusterId> controller = new NodeJoinReconciler(
                        runtime,
                        replica::state,
                        hooks,
                        Thread.ofVirtual().name("synchronization-hook-", 0).factory())
                .controller();
        controller.refreshKeysOnChange(replica);
        replica.onChange(_ -> controller.wakeAll());
        return controller;
    }
}
