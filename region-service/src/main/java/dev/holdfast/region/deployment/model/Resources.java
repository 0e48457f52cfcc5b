package dev.holdfast.region.deployment.model;

import jakarta.validation.constraints.Pattern;
import java.util.Optional;

/**
 * The resources of an instance, as Kubernetes quantities.
 *
 * @param cpu the CPU guaranteed under contention, such as {@code 500m} for half a core; default: an equal share
 * @param memory the memory request and limit, such as {@code 512Mi}; default: no limit
 */
public record Resources(
        Optional<@Pattern(regexp = Container.QUANTITY, message = "must be a quantity such as 500m or 2") String> cpu,

        Optional<@Pattern(regexp = Container.QUANTITY, message = "must be a quantity such as 512Mi or 2Gi") String>
                memory) {

    public static final Resources NONE = new Resources(Optional.empty(), Optional.empty());
}
