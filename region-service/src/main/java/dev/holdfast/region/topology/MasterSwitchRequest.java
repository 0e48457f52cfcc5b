package dev.holdfast.region.topology;

import dev.holdfast.api.VisibleText;
import dev.holdfast.model.routing.ControlState;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.Optional;

/**
 * A request to set the master switch of a safety rule.
 *
 * @param state new state. The rule's routing controls can change only while it is {@code ON}.
 * @param reason reason, recorded in the journal
 */
public record MasterSwitchRequest(
        @NotNull ControlState state,
        Optional<@Size(max = 500) @Pattern(regexp = VisibleText.PATTERN, message = VisibleText.MESSAGE) String>
                reason) {}
