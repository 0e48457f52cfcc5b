package dev.holdfast.region.evacuation;

import dev.holdfast.region.evacuation.decision.ClusterFailoverDecider;
import dev.holdfast.region.evacuation.decision.RegionHealth;
import dev.holdfast.region.model.evacuation.EvacuationPlan;
import java.time.Duration;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings for region failure detection and automatic evacuation.
 *
 * @param interval how often regions and evacuations are reconciled
 * @param automatic whether a failed region is taken out of service automatically, entirely or for one cluster
 * @param downPercent percentage of down nodes (at least two nodes), and of failing clusters, at which a region counts
 *     as failed
 * @param errorPercent error rate over 10 s at which a region counts as failed, provided that the rate of the other
 *     regions is less than half of it
 * @param failedAfter how long the failure must persist
 * @param stabilizationWindow how long a region must be healthy before automatic failback starts
 * @param hold how long each failback stage must be healthy before the next one starts
 */
@ConfigurationProperties("holdfast.region.evacuations")
public record EvacuationSettings(
        @DefaultValue("1s") Duration interval,
        @DefaultValue("true") boolean automatic,
        @DefaultValue("50") int downPercent,
        @DefaultValue("50") int errorPercent,
        @DefaultValue("5s") Duration failedAfter,
        @DefaultValue("10m") Duration stabilizationWindow,
        @DefaultValue("1m") Duration hold) {

    public EvacuationSettings {
        if (!interval.isPositive()
                || failedAfter.isNegative()
                || stabilizationWindow.isNegative()
                || hold.isNegative()) {
            throw new IllegalArgumentException("holdfast.region.evacuations.interval must be positive, and "
                    + "failed-after, stabilization-window and hold must not be negative");
        }
        if (downPercent < 1 || downPercent > 100 || errorPercent < 1 || errorPercent > 100) {
            throw new IllegalArgumentException(
                    "holdfast.region.evacuations.down-percent and error-percent must be between 1 and 100 (got "
                            + downPercent + " and " + errorPercent + ")");
        }
    }

    RegionHealth.Thresholds toThresholds() {
        return new RegionHealth.Thresholds(downPercent, errorPercent);
    }

    ClusterFailoverDecider.Settings toClusterFailoverSettings() {
        return new ClusterFailoverDecider.Settings(toThresholds(), failedAfter, stabilizationWindow, hold);
    }

    /** Returns the plan that governs the failback of a failed region. */
    EvacuationPlan automaticEvacuationPlan() {
        return new EvacuationPlan(
                EvacuationPlan.DEFAULT.stages(),
                hold,
                EvacuationPlan.DEFAULT.maxUtilization(),
                true,
                List.of(),
                stabilizationWindow);
    }
}
