package dev.holdfast.region.model.deployment;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.deployment.Artifact;
import dev.holdfast.model.deployment.VariableName;
import dev.holdfast.model.secret.Secret;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One version of an application and how it is started. Hosts run an artifact with a command; Kubernetes runs a
 * container.
 *
 * @param version free-form version label
 * @param artifact file to run on hosts
 * @param command program and arguments. On hosts, {@code {artifact}}, {@code {port}}, {@code {node}} and
 *     {@code {region}} are substituted. Optional for containers.
 * @param environment environment variables, which those of the application's region override. {@code PORT} is set
 *     automatically. Values are shown as {@code ***}, and cannot refer to files. Defaults to none.
 * @param container container to run in Kubernetes
 */
public record Release(
        @NotBlank @Size(max = 100) String version,
        Optional<@Valid Artifact> artifact,

        @Size(max = 100) List<@NotNull @Size(max = 4096) String> command,

        @Size(max = 100) Map<@VariableName @Size(max = 253) String, @NotNull @Size(max = 4096) Secret> environment,

        Optional<@Valid Container> container) {

    public Release {
        command = requireNonNullElse(command, List.of());
        environment = requireNonNullElse(environment, Map.of());
    }

    /** Returns whether the release runs on Kubernetes rather than on hosts. */
    public boolean runsOnKubernetes() {
        return container.isPresent();
    }
}
