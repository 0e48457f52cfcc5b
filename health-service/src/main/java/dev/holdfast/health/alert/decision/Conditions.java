package dev.holdfast.health.alert.decision;

import dev.holdfast.model.alert.Signal;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The signals of all rules at one time.
 *
 * @param causes for each condition, the conditions that would explain it
 * @param undecidable the firing alerts that have no signal although their resource exists
 * @param recovering the conditions that are below their threshold, but not over yet
 * @param reporterIsLive whether failover-service, which reports most signals, has a current report
 */
public record Conditions(
        List<Signal> signals,
        Map<AlertKey, Set<AlertKey>> causes,
        Set<AlertKey> undecidable,
        Set<AlertKey> recovering,
        boolean reporterIsLive) {}
