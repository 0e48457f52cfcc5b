package dev.holdfast.failover.upgrade;

import dev.holdfast.model.secret.Secret;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.store.ClusterStateStore;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What the steps of upgrades need in order to act.
 *
 * @param passwords generates passwords that cannot be guessed
 */
record UpgradeClients(
        ClusterStateStore store,
        UpgradeAgents agents,
        SecretFiles secrets,
        LongSupplier nanoClock,
        Supplier<Secret> passwords) {}
