package dev.holdfast.api;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControlId;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Optional;

/**
 * A request to set several routing controls atomically. Controls that are not listed are unchanged.
 *
 * @param controls changes to apply atomically
 * @param reason reason, recorded in the journal. Required with {@code force} or {@code override}.
 */
public record RoutingControlsRequest(
        @NotEmpty @Size(max = 100) List<@NotNull @Valid ControlUpdate> controls,
        Optional<@Size(max = 500) @Pattern(regexp = VisibleText.PATTERN, message = VisibleText.MESSAGE) String>
                reason) {

    /**
     * The new state of one control.
     *
     * @param id control ID, as {@code region} or {@code region/cluster}
     * @param state new state. {@code OFF} stops new requests.
     * @param share percentage of its normal traffic that the region receives. Defaults to {@code 100}.
     */
    public record ControlUpdate(
            @NotNull RoutingControlId id, @NotNull ControlState state, Optional<@Min(1) @Max(100) Integer> share) {}

    public RoutingControlsRequest {
        controls = requireNonNullElse(controls, List.of());
    }
}
