package dev.holdfast.failover.drplan.api;

import dev.holdfast.api.VisibleText;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.Optional;

/**
 * A request to execute a DR plan.
 *
 * @param reason reason, recorded in the journal. Required if the plan has a restore step or allows data loss.
 */
public record ExecutionRequest(
        Optional<@Size(max = 500) @Pattern(regexp = VisibleText.PATTERN, message = VisibleText.MESSAGE) String>
                reason) {}
