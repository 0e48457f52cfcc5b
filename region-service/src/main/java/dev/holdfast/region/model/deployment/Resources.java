package dev.holdfast.region.model.deployment;

import jakarta.validation.constraints.Pattern;
import java.util.Optional;

/**
 * The resources of an instance, as Kubernetes quantities.
 *
 * @param cpu CPU request per instance, as a Kubernetes quantity such as {@code 500m}. Defaults to none.
 * @param memory memory request and limit per instance, as a Kubernetes quantity such as {@code 512Mi}. Defaults to no
 *     limit.
 */
public record Resources(
        Optional<@Pattern(regexp = Container.QUANTITY, message = "must be a quantity such as 500m or 2") String> cpu,

        Optional<@Pattern(regexp = Container.QUANTITY, message = "must be a quantity such as 512Mi or 2Gi") String>
                memory) {

    public static final Resources NONE = new Resources(Optional.empty(), Optional.empty());
}
