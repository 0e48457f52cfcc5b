package dev.holdfast.region.model.deployment;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.deployment.VariableName;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.secret.Secret;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * The placement and rollout settings of an application. Omitted fields take their defaults.
 *
 * @param regions settings for each region in which the application runs, by region ID
 * @param rollout default rollout plan for deployments
 * @param stopTimeout time allowed for an instance to shut down before it is killed. Defaults to {@code 30s}.
 * @param unhealthyTimeout time after which an unhealthy instance is restarted, one instance per region at a time.
 *     {@code 0s} disables these restarts. Defaults to {@code 2m}.
 */
public record ApplicationSpec(
        @NotEmpty @Size(max = 100) Map<RegionId, @NotNull @Valid RegionSettings> regions,
        @Valid RolloutPlan rollout,

        @DurationMin(millis = 0) @DurationMax(hours = 1) Duration stopTimeout,
        @DurationMin(millis = 0) @DurationMax(days = 1) Duration unhealthyTimeout) {

    private static final Duration DEFAULT_UNHEALTHY_TIMEOUT = Duration.ofMinutes(2);

    /**
     * The settings of an application in one region.
     *
     * @param nodes number of instances, or the initial number with {@code scaling}
     * @param environment environment variables, which override those of the release. A change takes effect with the
     *     next deployment. Values are shown as {@code ***}. Defaults to none.
     * @param scaling autoscaling settings. Requires at least one of {@code nodeRate}, {@code latency} and {@code cpu}.
     *     Disabled by default.
     * @param resources resources per instance, which override those of the release. A change takes effect with the next
     *     deployment.
     */
    public record RegionSettings(
            @NotNull @Min(0) @Max(1000) Integer nodes,

            @Size(max = 100) Map<@VariableName @Size(max = 253) String, @NotNull @Size(max = 4096) Secret> environment,

            Optional<@Valid Scaling> scaling,
            @Valid Resources resources) {

        public RegionSettings {
            environment = requireNonNullElse(environment, Map.of());
            resources = requireNonNullElse(resources, Resources.NONE);
        }

        RegionSettings withNodes(int count) {
            return new RegionSettings(count, environment, scaling, resources);
        }
    }

    public ApplicationSpec {
        regions = requireNonNullElse(regions, Map.of());
        rollout = requireNonNullElse(rollout, RolloutPlan.DEFAULT);
        stopTimeout = requireNonNullElse(stopTimeout, Duration.ofSeconds(30));
        unhealthyTimeout = requireNonNullElse(unhealthyTimeout, DEFAULT_UNHEALTHY_TIMEOUT);
    }

    /** Creates settings with the default {@code unhealthyTimeout}. */
    public ApplicationSpec(Map<RegionId, RegionSettings> regions, RolloutPlan rollout, Duration stopTimeout) {
        this(regions, rollout, stopTimeout, DEFAULT_UNHEALTHY_TIMEOUT);
    }

    /** Returns the number of instances in the region; 0 if the application does not run there. */
    public int nodeCountIn(RegionId region) {
        RegionSettings regional = regions.get(region);
        return regional == null ? 0 : regional.nodes();
    }

    /** Returns whether the application needs instances in the region. */
    public boolean runsIn(RegionId region) {
        RegionSettings regional = regions.get(region);
        return regional != null && (regional.nodes() > 0 || regional.scaling().isPresent());
    }

    /** Returns the environment and resources that a deployment records for each region. */
    public Map<RegionId, InstanceSettings> instanceSettings() {
        return regions.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        regional -> new InstanceSettings(
                                regional.getValue().environment(),
                                regional.getValue().resources())));
    }

    /** Returns a copy with the instance counts of {@code scales} in regions that use autoscaling. */
    public ApplicationSpec withScales(List<Scale> scales) {
        Map<RegionId, RegionSettings> scaled = new HashMap<>(regions);
        scales.forEach(scale -> scaled.computeIfPresent(
                scale.region(),
                (_, regional) -> regional.scaling()
                        .map(scaling -> regional.withNodes(scaling.clamp(scale.nodes())))
                        .orElse(regional)));
        return new ApplicationSpec(scaled, rollout, stopTimeout, unhealthyTimeout);
    }

    /** Returns a copy with this instance count in the region, or with this minimum if the region is autoscaled. */
    public ApplicationSpec withMinimumNodes(RegionId region, int count) {
        Map<RegionId, RegionSettings> scaled = new HashMap<>(regions);
        scaled.computeIfPresent(
                region,
                (_, regional) -> new RegionSettings(
                        regional.scaling().isPresent() ? regional.nodes() : Integer.valueOf(count),
                        regional.environment(),
                        regional.scaling().map(scaling -> scaling.withMin(count)),
                        regional.resources()));
        return new ApplicationSpec(scaled, rollout, stopTimeout, unhealthyTimeout);
    }
}
