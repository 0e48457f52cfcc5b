package dev.holdfast.failover.restore;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.backup.RecoveryTarget;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.util.Optional;

/**
 * A request to restore a cluster.
 *
 * @param cluster the cluster that receives the data
 * @param source the cluster whose backups are read; default {@code cluster}. If it is no longer declared, its backups
 *     are read from the repository of {@code cluster}
 * @param target default: the end of the archive
 * @param node restores the data and becomes the primary; default: a standby in the primary's region
 * @param confirm must repeat {@code cluster} if existing data is replaced
 * @param pauseBeforeCutover whether the recovered copy is served read-only until an operator approves the cutover. The
 *     approval then carries {@code confirm}
 */
public record RestoreRequest(
        @NotNull ClusterId cluster,
        Optional<ClusterId> source,
        @Valid RecoveryTarget target,
        Optional<NodeId> node,
        Optional<ClusterId> confirm,
        Optional<Boolean> pauseBeforeCutover) {

    public RestoreRequest {
        target = requireNonNullElse(target, RecoveryTarget.LATEST);
    }

    boolean pauses() {
        return pauseBeforeCutover.orElse(false);
    }

    ClusterId sourceCluster() {
        return source.orElse(cluster);
    }
}
