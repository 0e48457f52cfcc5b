package dev.holdfast.region.evacuation;

import dev.holdfast.api.VisibleText;
import dev.holdfast.region.model.evacuation.EvacuationPlan;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.Optional;

/**
 * A request to evacuate a region.
 *
 * @param plan evacuation plan. Omitted fields take their defaults.
 * @param reason reason, recorded in the journal
 */
public record EvacuationRequest(
        Optional<@Valid EvacuationPlan> plan,
        Optional<@Size(max = 500) @Pattern(regexp = VisibleText.PATTERN, message = VisibleText.MESSAGE) String>
                reason) {}
