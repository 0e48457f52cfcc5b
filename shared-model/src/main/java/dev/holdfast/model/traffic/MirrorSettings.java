package dev.holdfast.model.traffic;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.id.ClusterId;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;

/**
 * The request mirroring settings of a cluster. Responses to mirrored requests are discarded.
 *
 * @param cluster cluster that receives the mirrored requests. Its responses are discarded.
 * @param percent percentage of requests mirrored. Defaults to {@code 100}.
 */
public record MirrorSettings(
        @NotNull ClusterId cluster, @Min(1) @Max(100) Integer percent) {

    public MirrorSettings {
        percent = requireNonNullElse(percent, 100);
    }
}
