package dev.holdfast.region.model.deployment;

import static java.util.Objects.requireNonNullElse;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Optional;

/**
 * A release packaged as a container for Kubernetes.
 *
 * @param image image reference with a tag or digest
 * @param args arguments for the image's entry point, or for the release's {@code command}. Defaults to those of the
 *     image.
 * @param port port on which the container listens
 * @param cpu CPU request per instance, as a Kubernetes quantity such as {@code 500m}. Defaults to none.
 * @param memory memory request and limit per instance, as a Kubernetes quantity such as {@code 512Mi}. Defaults to no
 *     limit.
 * @param runAsUser ID of the non-root user that runs the container. With it, pods comply with the {@code restricted}
 *     Pod Security Standard. Defaults to the image's user, without restrictions.
 */
public record Container(
        @NotBlank @Size(max = 500) @Pattern(regexp = "\\S*", message = "must not contain spaces")
        String image,

        @Size(max = 100) List<@NotNull @Size(max = 4096) String> args,

        @NotNull @Min(1) @Max(65535) Integer port,

        Optional<@Pattern(regexp = Container.QUANTITY, message = "must be a quantity such as 500m or 2") String> cpu,

        Optional<@Pattern(regexp = Container.QUANTITY, message = "must be a quantity such as 512Mi or 2Gi") String>
                memory,

        Optional<@Min(1) Integer> runAsUser) {

    static final String QUANTITY = "[0-9]{1,12}(\\.[0-9]{1,3})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?";

    public Container {
        args = requireNonNullElse(args, List.of());
    }
}
