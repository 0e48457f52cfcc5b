package dev.holdfast.failover.drill.api;

import dev.holdfast.api.VisibleText;
import dev.holdfast.failover.drplan.model.DrPlanId;
import dev.holdfast.failover.drplan.model.DrillMode;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.Optional;

/**
 * A request to start a drill.
 *
 * @param plan DR plan ID
 * @param mode {@code DRY_RUN} only checks the steps, {@code SCRATCH} also restores into scratch instances, and
 *     {@code LIVE} also carries out the other steps on the real system
 * @param reason reason, recorded in the report and the journal
 */
public record DrillRequest(
        @NotNull DrPlanId plan,
        @NotNull DrillMode mode,
        Optional<@Size(max = 500) @Pattern(regexp = VisibleText.PATTERN, message = VisibleText.MESSAGE) String>
                reason) {}
