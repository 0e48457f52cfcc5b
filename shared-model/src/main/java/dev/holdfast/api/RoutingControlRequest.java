package dev.holdfast.api;

import dev.holdfast.model.routing.ControlState;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.Optional;

/**
 * A request to set a routing control.
 *
 * @param state new state. {@code OFF} stops new requests.
 * @param share percentage of its normal traffic that the region receives. Defaults to {@code 100}.
 * @param reason reason, recorded in the journal. Required with {@code force} or {@code override}.
 */
public record RoutingControlRequest(
        @NotNull ControlState state,
        Optional<@Min(1) @Max(100) Integer> share,
        Optional<@Size(max = 500) @Pattern(regexp = VisibleText.PATTERN, message = VisibleText.MESSAGE) String>
                reason) {}
