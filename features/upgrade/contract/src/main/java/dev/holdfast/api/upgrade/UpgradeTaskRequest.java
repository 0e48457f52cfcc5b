package dev.holdfast.api.upgrade;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.secret.Secret;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.util.Optional;
import java.util.UUID;

/**
 * A task for the primary of one cluster of an upgrade.
 *
 * @param upgrade ID of the operation
 * @param step distinguishes requests that must not share a result
 * @param attempt number of cutovers and rollbacks that have begun. A server rejects the tasks of earlier attempts.
 * @param stream the attempt that created the replication slots in use; 0 for those of the initial copy
 * @param peer primary of the other cluster. Absent if it has none.
 * @param password password of the role with which the two clusters connect to each other
 */
public record UpgradeTaskRequest(
        @NotNull ClusterId cluster,
        @NotNull NodeId node,
        @NotNull UUID upgrade,
        @NotNull String step,
        @NotNull UpgradeTask task,
        @Min(0) int attempt,
        @Min(0) int stream,
        Optional<Endpoint> peer,
        Optional<Secret> password) {}
