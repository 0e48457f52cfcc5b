package dev.holdfast.failover.maintenance.api;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.api.VisibleText;
import dev.holdfast.failover.maintenance.decision.PrimaryRestart;
import dev.holdfast.model.id.NodeId;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * Options for a rolling restart.
 *
 * @param maxUnavailable the maximum number of nodes out of service at a time; default 1
 * @param reason recorded in the journal; required with {@code force=true}
 * @param nodes the nodes to restart, regardless of admin state; default: all enabled nodes of the cluster
 * @param restartTimeout how long to wait for each node to restart, and again for it to pass its health checks
 * @param healthyTimeout how long to wait after that for each node to receive traffic or to replicate
 * @param primary how to restart the primary of a PostgreSQL cluster; default: switch over first
 */
public record RollingRestartRequest(
        @Min(1) @Max(1000) Integer maxUnavailable,

        Optional<
                        @Size(max = NodeOperationRequest.MAX_REASON_LENGTH)
                        @Pattern(regexp = VisibleText.PATTERN, message = VisibleText.MESSAGE) String>
                reason,

        @Size(max = 1000) List<@NotNull NodeId> nodes,
        Optional<@DurationMin(millis = 1) @DurationMax(days = 1) Duration> restartTimeout,
        Optional<@DurationMin(millis = 1) @DurationMax(days = 1) Duration> healthyTimeout,
        Optional<PrimaryRestart> primary) {

    static final RollingRestartRequest EMPTY = new RollingRestartRequest(
            1, Optional.empty(), List.of(), Optional.empty(), Optional.empty(), Optional.empty());

    public RollingRestartRequest {
        maxUnavailable = requireNonNullElse(maxUnavailable, 1);
        nodes = requireNonNullElse(nodes, List.of());
    }
}
