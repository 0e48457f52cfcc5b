package dev.holdfast.region.deployment.model;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.deployment.Artifact;
import dev.holdfast.model.deployment.VariableName;
import dev.holdfast.model.hook.SecretValues;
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
 * @param version a free-text version label
 * @param artifact the file that hosts run
 * @param command the program and its arguments; optional for a container. On hosts, {@code {artifact}} expands to the
 *     path of the file, {@code {port}} to the port on which the instance must listen, {@code {node}} to its ID and
 *     {@code {region}} to its region
 * @param environment environment variables; the application's regional variables override them, and {@code PORT} is
 *     also set
 */
public record Release(
        @NotBlank @Size(max = 100) String version,
        Optional<@Valid Artifact> artifact,

        @Size(max = 100) List<@NotNull @Size(max = 4096) String> command,

        @Size(max = 100) Map<@VariableName @Size(max = 253) String, @NotNull @Size(max = 4096) String> environment,

        Optional<@Valid Container> container) {

    public Release {
        command = requireNonNullElse(command, List.of());
        environment = requireNonNullElse(environment, Map.of());
    }

    /** Returns whether the release runs on Kubernetes rather than on hosts. */
    public boolean runsOnKubernetes() {
        return container.isPresent();
    }

    /** Returns a copy in which the environment and the credentials in URLs are masked. */
    public Release withMaskedSecrets() {
        return new Release(
                version, artifact.map(Artifact::withMaskedSecrets), command, SecretValues.mask(environment), container);
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "Release[version=" + version + "]";
    }
}
