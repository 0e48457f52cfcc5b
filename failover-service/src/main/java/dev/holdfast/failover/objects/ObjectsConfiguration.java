package dev.holdfast.failover.objects;

import dev.holdfast.api.agent.ObjectsApi;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.store.ClusterStateReplica;
import java.time.Duration;
import java.util.Optional;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.client.RestClient;

/** Configures the controller of declared roles, databases and {@code pg_hba.conf} records. */
@Configuration(proxyBeanMethods = false)
class ObjectsConfiguration {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

    /** An agent continues a slower statement, such as the creation of a large extension, and a later call sees it. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration LEASE = Duration.ofSeconds(15);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

    @Bean
    Controller<ClusterId> objectsReconciler(
            ReconcilerRuntime runtime,
            ClusterStateReplica replica,
            RestClient.Builder builder,
            Credentials credentials,
            SecretFiles secrets) {
        HttpClients clients = new HttpClients(builder, CONNECT_TIMEOUT, credentials);
        Controller<ClusterId> controller = runtime.newController(
                new ControllerOptions("objects", ControllerOptions.WORKER_PER_KEY, LEASE, RETRY_INTERVAL),
                new ObjectsReconciler(
                        runtime.store(),
                        replica::state,
                        clients.agentClients(ObjectsApi.class, RESPONSE_TIMEOUT, secrets),
                        secrets));
        replica.onClusterChange(id -> {
            if (Optional.ofNullable(replica.state().clusters().get(id))
                    .filter(ObjectsReconciler::isFailingOver)
                    .isEmpty()) {
                controller.wake(id);
            }
        });
        return controller;
    }
}
