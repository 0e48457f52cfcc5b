package dev.holdfast.failover.drplan.model;

import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.store.ResourceType;
import java.util.List;

/** The assessment with which the readiness of a plan last changed. */
public record RecordedReadiness(DrPlanId plan, DrPlanReadiness readiness, Revision version) {

    public static final ResourceType<RecordedReadiness> TYPE = ResourceType.of(
                    "dr-plan-readiness",
                    RecordedReadiness.class,
                    recorded -> List.of(recorded.plan()),
                    RecordedReadiness::version,
                    (recorded, version) -> new RecordedReadiness(recorded.plan(), recorded.readiness(), version))
            .ownedBy(DrPlan.TYPE, recorded -> List.of(recorded.plan()));
}
