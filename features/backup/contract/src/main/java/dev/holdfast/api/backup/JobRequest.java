package dev.holdfast.api.backup;

import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.id.NodeId;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.time.Duration;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * Work on a repository.
 *
 * @param node the node that must run it
 * @param timeout after which the agent cancels it, even without contact with the control plane
 */
public record JobRequest(
        @NotNull NodeId node,
        @NotNull @Valid BackupLocation location,
        @NotNull @Valid JobAction action,
        @NotNull @DurationMin(seconds = 1) Duration timeout) {}
