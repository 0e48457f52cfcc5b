package dev.holdfast.failover.restore;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.recovery.RecoveryTarget;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.util.Optional;

/**
 * A request to restore a cluster.
 *
 * @param cluster cluster that receives the data
 * @param source cluster whose backups are read. If it declares no backups or no longer exists, they are read from the
 *     repository of {@code cluster}. Defaults to {@code cluster}.
 * @param target point to restore. Defaults to the end of the archive.
 * @param node node that restores the data and becomes the primary. Defaults to a standby in the primary's region.
 * @param confirm must repeat {@code cluster} if existing data is replaced. Not required in a dry run or a paused
 *     restore.
 * @param pauseBeforeCutover whether the recovered copy is served read-only until the restore is approved or canceled,
 *     for at most 24 hours. The approval then carries {@code confirm}. Defaults to {@code false}.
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
