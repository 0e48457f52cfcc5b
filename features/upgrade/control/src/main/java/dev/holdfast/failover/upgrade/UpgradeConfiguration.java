package dev.holdfast.failover.upgrade;

import dev.holdfast.api.upgrade.UpgradeAgentApi;
import dev.holdfast.failover.upgrade.decision.Upgrade;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.operation.OperationTypes;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.store.ClusterStateStore;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.Executor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configures the operation type of major upgrades. */
@Configuration(proxyBeanMethods = false)
class UpgradeConfiguration {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

    /** An agent responds after a second at the latest. A cutover can exceed its time limit by one such timeout. */
    private static final Duration TASK_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration INVENTORY_TIMEOUT = Duration.ofSeconds(12);
    private static final int PASSWORD_BYTES = 32;

    @Bean
    UpgradeAgents upgradeAgents(ClusterStateStore store, HttpClients agentClients, SecretFiles secrets) {
        HttpClients clients = agentClients.withConnectTimeout(CONNECT_TIMEOUT);
        return new UpgradeAgents(
                store,
                clients.agentClients(UpgradeAgentApi.class, INVENTORY_TIMEOUT),
                clients.agentClients(UpgradeAgentApi.class, TASK_TIMEOUT, secrets),
                secrets);
    }

    @Bean
    OperationTypes upgradeOperationTypes(
            ReconcilerRuntime runtime, UpgradeAgents agents, SecretFiles secrets, Executor executor) {
        UpgradeClients clients = new UpgradeClients(
                runtime.store(), agents, secrets, runtime.nanoClock(), UpgradeConfiguration::newPassword);
        return OperationTypes.of(operation -> new UpgradeHandler(clients, executor, operation.id()), Upgrade.TYPE);
    }

    private static Secret newPassword() {
        byte[] bytes = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(bytes);
        return Secret.of(HexFormat.of().formatHex(bytes));
    }
}
