package dev.holdfast.region.deployment.api;

import dev.holdfast.model.deployment.Artifact;
import dev.holdfast.model.hook.SecretValues;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.region.declaration.TextValidator;
import dev.holdfast.region.declaration.Violations;
import dev.holdfast.region.deployment.model.ApplicationSpec;
import dev.holdfast.region.deployment.model.Release;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Replaces the masked secrets of applications and releases with the stored ones, so that clients can resend them. */
final class ApplicationSecrets {

    private ApplicationSecrets() {}

    /** Resolves each masked variable from the same region of {@code stored}. */
    static ApplicationSpec resolve(ApplicationSpec declared, Optional<ApplicationSpec> stored, Violations violations) {
        return declared.withEnvironments((region, environment) ->
                resolve("regions[" + region + "].environment", environment, environmentOf(stored, region), violations));
    }

    /**
     * Resolves masked secrets from the latest release with the same version, or else from the latest release. Resending
     * an earlier release therefore does not combine its version with the values of a later one.
     *
     * @param recent the releases of the application's recent deployments, newest first
     */
    static Release resolve(Release declared, List<Release> recent, Violations violations) {
        Optional<Release> latest = recent.stream()
                .filter(release -> release.version().equals(declared.version()))
                .findFirst()
                .or(() -> recent.stream().findFirst());
        return new Release(
                declared.version(),
                declared.artifact().map(artifact -> resolve(artifact, latest.flatMap(Release::artifact), violations)),
                declared.command(),
                resolve(
                        "release.environment",
                        declared.environment(),
                        latest.map(Release::environment).orElse(Map.of()),
                        violations),
                declared.container());
    }

    /** Returns a journal entry for each variable whose value changed, which a diff of masked settings cannot show. */
    static Map<String, Object> describeChanges(Optional<ApplicationSpec> before, ApplicationSpec after) {
        Map<String, Object> changes = new TreeMap<>();
        after.regions()
                .forEach((region, regional) -> regional.environment().forEach((name, value) -> {
                    if (!environmentOf(before, region).getOrDefault(name, value).equals(value)) {
                        changes.put("regions." + region + ".environment." + name, Map.of("to", Secret.MASK.toString()));
                    }
                }));
        return changes;
    }

    private static Artifact resolve(Artifact declared, Optional<Artifact> latest, Violations violations) {
        URI url = declared.url();
        if (!Secret.MASK.toString().equals(url.getRawUserInfo())
                && !Secret.MASK.toString().equals(url.getRawQuery())) {
            if (url.toString().contains(Secret.MASK.toString())) {
                violations.add(
                        "release.artifact.url",
                        "*** can replace only the whole query or user information; send the full URL");
            }
            return declared;
        }
        Optional<Artifact> same =
                latest.filter(artifact -> artifact.withMaskedSecrets().url().equals(url));
        if (same.isEmpty()) {
            violations.add(
                    "release.artifact.url",
                    "the masked value cannot be reused because the latest deployment has another URL; send the full URL");
        }
        return new Artifact(same.orElse(declared).url(), declared.sha256());
    }

    private static <V> Map<String, V> resolve(
            String field, Map<String, V> declared, Map<String, V> stored, Violations violations) {
        return SecretValues.resolve(
                declared,
                stored,
                name -> violations.add(
                        field + "[" + TextValidator.quoteKey(name) + "]",
                        "the masked value cannot be reused because no secret is stored; send the full secret"));
    }

    private static Map<String, String> environmentOf(Optional<ApplicationSpec> settings, RegionId region) {
        return settings.map(present -> present.regions().get(region))
                .map(ApplicationSpec.RegionSettings::environment)
                .orElse(Map.of());
    }
}
