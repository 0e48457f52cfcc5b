package dev.holdfast.model.traffic;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.id.ClusterId;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;

/**
 * The request mirroring settings of a cluster. Responses to mirrored requests are discarded.
 *
 * @param cluster the target cluster, such as the next version of this one
 * @param percent the percentage of requests that are mirrored; default 100
 */
public record MirrorSettings(
        @NotNull ClusterId cluster, @Min(1) @Max(100) Integer percent) {

    public MirrorSettings {
        percent = requireNonNullElse(percent, 100);
    }
}
