package dev.holdfast.region.evacuation;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.region.model.evacuation.EvacuationId;
import dev.holdfast.region.model.evacuation.EvacuationImpact;
import java.util.Optional;

/**
 * The health of a region and the impact of losing it.
 *
 * @param region region ID
 * @param state state of the region's routing control
 * @param share percentage of its normal traffic that the region receives while it is on
 * @param nodes number of nodes expected to serve
 * @param down number of those nodes that observers report down
 * @param failure reason that the region is considered failed. Absent while healthy.
 * @param impact estimated impact of losing the region now
 * @param evacuation ID of the evacuation in progress, if any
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
