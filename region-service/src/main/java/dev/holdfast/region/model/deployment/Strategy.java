package dev.holdfast.region.model.deployment;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.id.RegionId;
import io.soabase.recordbuilder.core.RecordBuilder;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.List;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * Defines how a region moves from one release to the next. Omitted fields take their defaults.
 *
 * @param type deployment strategy. Defaults to {@code ROLLING}.
 * @param maxSurge maximum number of instances above the desired count. Defaults to {@code 1}.
 * @param maxUnavailable maximum number of serving instances below the desired count. Defaults to {@code 0}.
 * @param minReadyTime time that each batch of a {@code ROLLING} deployment must stay ready before it replaces old
 *     instances. Defaults to {@code 10s}.
 * @param steps traffic steps. Defaults to 10, 25, 50 and 100 percent for {@code 1m} each ({@code CANARY}), or 0 percent
 *     for {@code 10s} and then 100 ({@code BLUE_GREEN}).
 * @param scaleDownDelay time after the last step during which old instances are retained for a fast rollback. They
 *     are also retained until the bake has ended. Defaults to {@code 10m}.
 * @param fallbackToNewRelease whether a release without a share receives all traffic when no instance of the previous
 *     release is ready, even if it has not been approved. Defaults to {@code false}.
 * @param analysis thresholds for comparing the new release with the previous one
 */
@RecordBuilder
@RecordBuilder.Options(inheritComponentAnnotations = false)
public record Strategy(
        Type type,
        @Min(0) @Max(1000) Integer maxSurge,
        @Min(0) @Max(1000) Integer maxUnavailable,
        @DurationMin(millis = 0) @DurationMax(days = 1) Duration minReadyTime,
        @Size(max = 50) List<@NotNull @Valid Step> steps,
        @DurationMin(millis = 0) @DurationMax(days = 7) Duration scaleDownDelay,
        Boolean fallbackToNewRelease,
        @Valid Analysis analysis)
        implements StrategyBuilder.With {

    /** How traffic moves between releases. */
    public enum Type {
        /** Instances are replaced in batches. The first batch must pass the analysis before the others follow. */
        ROLLING,
        /** A complete second set of instances is created and checked, then receives all traffic at once. */
        BLUE_GREEN,
        /** Traffic shifts to the new release gradually: by default 10, 25, 50 and 100 percent, for 1 min each. */
        CANARY
    }

    /**
     * One traffic step.
     *
     * @param share percentage of the region's traffic routed to the new release
     * @param hold time that the step must stay healthy. Defaults to {@code 1m}.
     * @param approval whether an operator must also promote the step. Defaults to {@code false}.
     */
    public record Step(
            @NotNull @Min(0) @Max(100) Integer share,
            @DurationMin(millis = 0) @DurationMax(days = 7) Duration hold,
            Boolean approval) {

        public Step {
            hold = requireNonNullElse(hold, Duration.ofMinutes(1));
            approval = requireNonNullElse(approval, false);
        }
    }

    /**
     * The thresholds at which a release is considered worse than the previous one. The analysis covers everything that
     * was observed in a region since the deployment started.
     *
     * @param maxErrorPercent allowed increase of the error rate, in percentage points. The share of 4xx
     *     responses may increase by as much, but at least by 20 points. Defaults to {@code 5}.
     * @param maxSlowdown allowed ratio of the median response times, and of their 95th percentiles. Increases of up to
     *     50 ms always pass. Defaults to {@code 2}.
     * @param maxRestarts allowed number of restarts of all new instances in a region. Defaults to {@code 0}.
     * @param minRequests number of responses required before a release can pass. It can fail with fewer. Defaults to
     *     {@code 100}.
     * @param warmUp time after the first response of an instance during which slow responses do not fail the release.
     *     Defaults to {@code 20s}.
     * @param requireTraffic whether a release waits for enough responses. If false, health checks suffice, but errors,
     *     slow responses and restarts still fail it. Defaults to {@code true}.
     * @param passiveRegions regions in which health checks suffice, because they normally receive no traffic. Defaults
     *     to none.
     */
    @RecordBuilder
    @RecordBuilder.Options(inheritComponentAnnotations = false)
    public record Analysis(
            @Min(0) @Max(100) Integer maxErrorPercent,
            @Min(1) @Max(1000) Double maxSlowdown,
            @Min(0) @Max(1000) Integer maxRestarts,
            @Min(1) @Max(1_000_000) Integer minRequests,
            @DurationMin(millis = 0) @DurationMax(hours = 1) Duration warmUp,
            Boolean requireTraffic,
            @Size(max = 100) List<@NotNull RegionId> passiveRegions)
            implements StrategyAnalysisBuilder.With {

        public static final Analysis DEFAULT = StrategyAnalysisBuilder.builder().build();

        public Analysis {
            maxErrorPercent = requireNonNullElse(maxErrorPercent, 5);
            maxSlowdown = requireNonNullElse(maxSlowdown, 2.0);
            maxRestarts = requireNonNullElse(maxRestarts, 0);
            minRequests = requireNonNullElse(minRequests, 100);
            warmUp = requireNonNullElse(warmUp, Duration.ofSeconds(20));
            requireTraffic = requireNonNullElse(requireTraffic, true);
            passiveRegions = requireNonNullElse(passiveRegions, List.of());
        }

        /** Returns whether a release must wait for responses in the region. */
        public boolean requiresTrafficIn(RegionId region) {
            return requireTraffic && !passiveRegions.contains(region);
        }
    }

    private static final List<Step> BLUE_GREEN_STEPS =
            List.of(new Step(0, Duration.ofSeconds(10), false), new Step(100, Duration.ZERO, false));

    private static final List<Step> CANARY_STEPS = List.of(
            new Step(10, Duration.ofMinutes(1), false),
            new Step(25, Duration.ofMinutes(1), false),
            new Step(50, Duration.ofMinutes(1), false),
            new Step(100, Duration.ofMinutes(1), false));

    public static final Strategy DEFAULT = StrategyBuilder.builder().build();

    public Strategy {
        type = requireNonNullElse(type, Type.ROLLING);
        maxSurge = requireNonNullElse(maxSurge, 1);
        maxUnavailable = requireNonNullElse(maxUnavailable, 0);
        minReadyTime = requireNonNullElse(minReadyTime, Duration.ofSeconds(10));
        steps = requireNonNullElse(steps, defaultSteps(type));
        scaleDownDelay = requireNonNullElse(scaleDownDelay, Duration.ofMinutes(10));
        fallbackToNewRelease = requireNonNullElse(fallbackToNewRelease, false);
        analysis = requireNonNullElse(analysis, Analysis.DEFAULT);
    }

    private static List<Step> defaultSteps(Type type) {
        return switch (type) {
            case ROLLING -> List.of();
            case BLUE_GREEN -> BLUE_GREEN_STEPS;
            case CANARY -> CANARY_STEPS;
        };
    }

    /** Returns the capacity that a region needs to replace a release with {@code desired} instances. */
    public int requiredCapacity(int desired) {
        return switch (type) {
            case ROLLING -> desired == 0 || maxUnavailable > 0 ? desired : desired + 1;
            case BLUE_GREEN, CANARY -> 2 * desired;
        };
    }

    /** Returns how many instances of the new release a step needs, out of {@code desired} in total. */
    public int instanceCountAt(Step step, int desired) {
        return type == Type.CANARY ? Math.max(1, Math.ceilDiv(desired * step.share(), 100)) : desired;
    }
}
