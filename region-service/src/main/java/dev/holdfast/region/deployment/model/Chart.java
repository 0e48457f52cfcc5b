package dev.holdfast.region.deployment.model;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.deployment.Artifact;
import dev.holdfast.model.hook.SecretValues;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A release packaged as a Helm chart with one Deployment.
 *
 * @param archive the packaged chart, a {@code .tgz}
 * @param values overrides for the chart's values
 */
public record Chart(
        @NotNull @Valid Artifact archive,

        @Size(max = 100) Map<@Size(min = 1, max = 253) String, @NotNull Object> values) {

    public Chart {
        values = requireNonNullElse(values, Map.of());
    }

    Chart withMaskedSecrets() {
        return new Chart(archive.withMaskedSecrets(), new LinkedHashMap<>(SecretValues.mask(values)));
    }

    /** Omits the values. */
    @Override
    public String toString() {
        return "Chart[archive=" + archive + ", values=" + values.keySet() + "]";
    }
}
