package dev.holdfast.health.observer;

import dev.holdfast.model.health.ObserverId;
import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * The identity of this replica among the observers.
 *
 * @param id a DNS label that is unique among replicas and stable across restarts
 * @param location where it checks from, such as {@code eu/zone-a}. A node's observers are chosen from different
 *     locations
 * @param declared the intended number of observers; odd, so that a vote cannot be tied. Verdicts need a majority of
 *     this number, or of the live observers if there are more. If replicas disagree, the largest value applies
 */
@Validated
@ConfigurationProperties("holdfast.health.observer")
public record ObserverSettings(
        @NotNull(message = "must be set to a stable name for this replica, such as \"health-1\"")
        ObserverId id,

        @DefaultValue("unknown") @Size(min = 1, max = 200) String location,
        @DefaultValue("1") @Min(1) @Max(99) int declared) {

    @AssertTrue(message = "declared must be odd, such as 1, 3 or 5")
    public boolean isDeclaredOdd() {
        return declared % 2 == 1;
    }
}
