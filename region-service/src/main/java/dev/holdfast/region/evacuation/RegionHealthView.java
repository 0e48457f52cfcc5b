package dev.holdfast.region.evacuation;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.region.evacuation.model.EvacuationId;
import dev.holdfast.region.evacuation.model.EvacuationImpact;
import java.util.Optional;

/**
 * The health of a region and the impact of losing it.
 *
 * @param state the state of the region's routing control
 * @param share the percentage of its normal traffic that the region receives while it is on
 * @param nodes the number of nodes that are expected to serve in the region
 * @param down how many of those nodes the observers report as down
 * @param failure why the region is considered failed; empty while it is healthy
 * @param impact the current impact of losing the region
 * @param evacuation the evacuation in progress, if any
 */
public record RegionHealthView(
        RegionId region,
        ControlState state,
        int share,
        int nodes,
        int down,
        Optional<String> failure,
        EvacuationImpact impact,
        Optional<EvacuationId> evacuation) {}
