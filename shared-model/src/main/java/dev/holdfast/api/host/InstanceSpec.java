package dev.holdfast.api.host;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.deployment.Artifact;
import dev.holdfast.model.deployment.VariableName;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.secret.Secret;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Positive;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * Specifies how an instance runs.
 *
 * @param command the program and its arguments, with the placeholders {@code {artifact}}, {@code {port}},
 *     {@code {node}} and {@code {region}}. It must stay in the foreground: when it exits, its descendants are
 *     terminated and it is restarted
 * @param environment variables in addition to the agent's {@code PATH} and {@code LANG}, {@code HOME} (a private
 *     directory) and {@code PORT}
 * @param port the port on which the instance must listen
 * @param cpu millicores guaranteed under contention; enforced only under systemd
 * @param memory the memory limit in bytes; enforced only under systemd
 * @param stopTimeout the grace period between asking the processes to stop and killing them
 */
public record InstanceSpec(
        @NotNull @Valid Artifact artifact,
        @NotEmpty List<@NotNull @Pattern(regexp = NO_NUL_CHARACTER) String> command,
        @NotNull Map<@VariableName String, @NotNull @Pattern(regexp = NO_NUL_CHARACTER) Secret> environment,
        @Min(1) @Max(65_535) int port,
        @NotNull RegionId region,

        Optional<@Positive Long> cpu,
        Optional<@Positive Long> memory,

        @NotNull @DurationMin(millis = 0) @DurationMax(hours = 1)
        Duration stopTimeout) {

    /** Arguments and environment variables may contain any character except NUL. */
    static final String NO_NUL_CHARACTER = "[^\\x00]*";

    public InstanceSpec {
        command = requireNonNullElse(command, List.of());
        environment = requireNonNullElse(environment, Map.of());
    }
}
