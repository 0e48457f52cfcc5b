package dev.holdfast.region.store;

import static dev.holdfast.model.StoreFixtures.SOME_TIME;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.region.model.evacuation.Evacuation;
import dev.holdfast.region.model.evacuation.EvacuationImpact;
import dev.holdfast.region.model.evacuation.EvacuationPlan;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Minimal valid resources that have not been stored. */
public final class RegionFixtures {

    private RegionFixtures() {}

    /** Returns an evacuation that has just started. */
    public static Evacuation evacuation(String region, long number) {
        return new Evacuation(
                new RegionId(region),
                number,
                Evacuation.Cause.MANUAL,
                EvacuationPlan.DEFAULT,
                Evacuation.Phase.DRAINING,
                0,
                SOME_TIME,
                Optional.empty(),
                Set.of(),
                false,
                "started",
                new EvacuationImpact(
                        2,
                        12.5,
                        Optional.of(40),
                        Optional.of(70),
                        List.of(),
                        List.of(new ClusterId("shop")),
                        List.of()),
                "tester",
                Optional.of("repairs"),
                SOME_TIME,
                Optional.empty(),
                Revision.NONE);
    }
}
