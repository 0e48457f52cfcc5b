package dev.holdfast.failover.clock;

import dev.holdfast.api.agent.ClockApi;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.ClusterStateReplica;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.client.RestClient;

/** Configures the controller that measures clock skew. */
@Configuration(proxyBeanMethods = false)
class ClockConfiguration {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Duration LEASE = Duration.ofSeconds(15);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

    @Bean
    Controller<ClusterId> clockReconciler(
            ReconcilerRuntime runtime,
            ClusterStateReplica replica,
            RestClient.Builder builder,
            Credentials credentials) {
        HttpClients clients = new HttpClients(builder, TIMEOUT, credentials);
        return runtime.newController(
                new ControllerOptions("clocks", ControllerOptions.WORKER_PER_KEY, LEASE, RETRY_INTERVAL),
                new ClockReconciler(
                        runtime.store(),
                        replica::state,
                        clients.agentClients(ClockApi.class, TIMEOUT),
                        runtime.meters(),
                        System::nanoTime));
    }
}
