package dev.holdfast.api.agent;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.policy.ConsistencyCheck;
import dev.holdfast.model.postgres.Lsn;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.time.Duration;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * A request to run a consistency check on an agent's node. It is read-only and does not block commands.
 *
 * @param timeout applies separately to the query and to the wait before it
 * @param after the LSN that a standby must replay before the query runs; empty for the primary
 */
public record CheckRequest(
        @NotNull ClusterId cluster,
        @NotNull NodeId node,
        @NotNull @Valid ConsistencyCheck check,

        @NotNull @DurationMin(millis = 100) @DurationMax(minutes = 1)
        Duration timeout,

        Optional<Lsn> after) {}
