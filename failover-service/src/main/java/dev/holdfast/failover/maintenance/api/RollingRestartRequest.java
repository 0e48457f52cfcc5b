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
 * @param maxUnavailable maximum number of nodes out of service at once. Defaults to {@code 1}.
 * @param reason reason, recorded in the journal. Required with {@code force}.
 * @param nodes nodes to restart, in any administrative state. Defaults to all enabled nodes.
 * @param restartTimeout time allowed for each node to restart, and again to pass its checks. Defaults to
 *     {@code holdfast.operations.restart-timeout} ({@code 5m}).
 * @param healthyTimeout time then allowed for each node to receive traffic or replicate. Defaults to
 *     {@code holdfast.operations.healthy-timeout} ({@code 2m}).
 * @param primary whether a PostgreSQL primary switches over first or restarts in place. Defaults to {@code SWITCHOVER}.
 * @param external whether you restart each PostgreSQL server yourself, for example with its machine or pod. The operation
 *     waits until a server can be stopped, and then for your confirmation. Defaults to {@code false}.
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
        Optional<PrimaryRestart> primary,
        Boolean external) {

    static final RollingRestartRequest EMPTY = new RollingRestartRequest(
            1, Optional.empty(), List.of(), Optional.empty(), Optional.empty(), Optional.empty(), false);

    public RollingRestartRequest {
        maxUnavailable = requireNonNullElse(maxUnavailable, 1);
        nodes = requireNonNullElse(nodes, List.of());
        external = requireNonNullElse(external, false);
    }
}
