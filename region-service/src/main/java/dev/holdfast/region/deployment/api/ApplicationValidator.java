package dev.holdfast.region.deployment.api;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.Redundancy;
import dev.holdfast.region.declaration.TextValidator;
import dev.holdfast.region.declaration.Violations;
import dev.holdfast.region.model.deployment.ApplicationSpec;
import dev.holdfast.region.model.deployment.Release;
import dev.holdfast.region.model.deployment.RolloutPlan;
import dev.holdfast.region.model.deployment.Scaling;
import dev.holdfast.region.model.deployment.Strategy;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates application declarations, releases and rollout plans beyond their field-level constraints. */
public final class ApplicationValidator {

    private static final int FULL_SHARE = 100;

    private ApplicationValidator() {}

    /** Deployment and instance IDs start with the application ID and must also be valid DNS labels. */
    private static final int MAX_ID_LENGTH = 45;

    /** Validates an application declaration; {@code regions} are all declared regions. */
    public static void check(
            ClusterId id,
            ApplicationSpec declared,
            ClusterSpec cluster,
            Collection<RegionId> regions,
            Violations violations) {
        if (id.value().length() > MAX_ID_LENGTH) {
            violations.add(
                    "id",
                    "the cluster ID of an application must be at most " + MAX_ID_LENGTH + " characters long (got "
                            + id.value().length() + ")");
        }
        if (cluster.redundancy() != Redundancy.ACTIVE_ACTIVE) {
            violations.add(
                    "id",
                    "an application requires an ACTIVE_ACTIVE cluster, which has type HTTP and no spares (got "
                            + cluster.redundancy() + ")");
        }
        declared.regions().forEach((region, regional) -> {
            String field = "regions[" + region + "]";
            if (!regions.contains(region)) {
                violations.add(field, "region " + region + " is not declared");
            }
            regional.scaling().ifPresent(scaling -> checkScaling(field + ".scaling", scaling, violations));
            regional.environment().forEach((name, value) -> {
                TextValidator.check(field + ".environment", name, violations);
                value.inlineValue().ifPresent(text -> TextValidator.check(field + ".environment", text, violations));
            });
        });
        check("rollout", declared.rollout(), declared, violations);
    }

    private static void checkScaling(String field, Scaling scaling, Violations violations) {
        if (scaling.min() > scaling.max()) {
            violations.add(
                    field + ".min",
                    "must not be greater than max (got min " + scaling.min() + ", max " + scaling.max() + ")");
        }
        if (scaling.nodeRate().isEmpty()
                && scaling.latency().isEmpty()
                && scaling.cpu().isEmpty()) {
            violations.add(field, "must set at least one target: nodeRate, latency or cpu");
        }
    }

    /**
     * Validates that a release can run in every region of its application.
     *
     * @param kubernetes regions that have a Kubernetes cluster
     */
    public static void check(
            Release release, ApplicationSpec application, Set<RegionId> kubernetes, Violations violations) {
        // The operate scope deploys releases, and could otherwise have one print any secret file.
        release.environment()
                .forEach((name, value) -> value.file()
                        .ifPresent(_ -> violations.add(
                                "release.environment[" + name + "]",
                                "cannot refer to a file; set it in the application's environment")));
        if (release.artifact().isPresent() == release.container().isPresent()) {
            violations.add("release", "must set exactly one of artifact and container");
        } else if (release.artifact().isPresent() && release.command().isEmpty()) {
            violations.add("release.command", "must not be empty, because hosts use it to start the artifact");
        } else if (release.runsOnKubernetes()) {
            application
                    .regions()
                    .forEach((region, regional) -> checkKubernetes(region, regional, kubernetes, violations));
        }
    }

    private static void checkKubernetes(
            RegionId region, ApplicationSpec.RegionSettings regional, Set<RegionId> kubernetes, Violations violations) {
        if (!kubernetes.contains(region)) {
            violations.add(
                    "release",
                    ("region %s has no Kubernetes cluster; set "
                                    + "holdfast.region.kubernetes.regions.%s for region-service")
                            .formatted(region, region));
        }
        boolean mixesCpuAndTrafficTargets = regional.scaling()
                .filter(scaling -> scaling.cpu().isPresent()
                        && (scaling.nodeRate().isPresent() || scaling.latency().isPresent()))
                .isPresent();
        if (mixesCpuAndTrafficTargets) {
            violations.add(
                    "release",
                    ("on Kubernetes, the cpu scaling target in region %s cannot be combined with "
                                    + "nodeRate or latency; change the scaling settings of the application")
                            .formatted(region));
        }
    }

    /** Validates a rollout plan; {@code field} is its path in the document. */
    public static void check(String field, RolloutPlan plan, ApplicationSpec application, Violations violations) {
        checkWaves(field + ".waves", plan.waves(), application, violations);
        Strategy strategy = plan.strategy();
        strategy.analysis().passiveRegions().stream()
                .filter(region -> !application.regions().containsKey(region))
                .forEach(region -> violations.add(
                        field + ".strategy.analysis.passiveRegions",
                        "the application does not run in region " + region));
        boolean hasSingleNodeRegion = application.regions().values().stream()
                .anyMatch(regional -> regional.nodes() == 1
                        || regional.scaling()
                                .filter(scaling -> scaling.min() == 1)
                                .isPresent());
        if (strategy.maxSurge() == 0 && (strategy.maxUnavailable() == 0 || hasSingleNodeRegion)) {
            violations.add(
                    field + ".strategy.maxSurge",
                    "must be at least 1 "
                            + (hasSingleNodeRegion
                                    ? "when a region has a single node or can scale down to one"
                                    : "when maxUnavailable is 0")
                            + "; otherwise no instance can be replaced");
        }
        checkSteps(field + ".strategy.steps", strategy, violations);
    }

    private static void checkWaves(
            String field, List<List<RegionId>> waves, ApplicationSpec application, Violations violations) {
        Set<RegionId> seen = new HashSet<>();
        for (int wave = 0; wave < waves.size(); wave++) {
            for (int i = 0; i < waves.get(wave).size(); i++) {
                RegionId region = waves.get(wave).get(i);
                String path = field + "[" + wave + "][" + i + "]";
                if (!application.regions().containsKey(region)) {
                    violations.add(path, "the application does not run in region " + region);
                } else if (!seen.add(region)) {
                    violations.add(path, "region " + region + " is listed more than once");
                }
            }
        }
    }

    private static void checkSteps(String field, Strategy strategy, Violations violations) {
        List<Strategy.Step> steps = strategy.steps();
        if (strategy.type() == Strategy.Type.ROLLING) {
            if (!steps.isEmpty()) {
                violations.add(
                        field,
                        "applies only to the CANARY and BLUE_GREEN strategies; "
                                + "ROLLING shifts traffic one instance at a time");
            }
            return;
        }
        if (steps.isEmpty() || steps.getLast().share() != FULL_SHARE) {
            violations.add(field, "the last step must have a share of 100");
        }
        for (int i = 1; i < steps.size(); i++) {
            if (steps.get(i).share() <= steps.get(i - 1).share()) {
                violations.add(
                        field + "[" + i + "].share",
                        "must be greater than the share of the previous step (got "
                                + steps.get(i).share() + ")");
            }
        }
    }
}
