package dev.holdfast.region;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.snapshot.UnfinishedWork;
import dev.holdfast.platform.store.ResourceType;
import dev.holdfast.platform.store.StoredResource;
import dev.holdfast.region.deployment.decision.DeploymentAction;
import dev.holdfast.region.evacuation.decision.EvacuationCommand;
import dev.holdfast.region.model.deployment.Application;
import dev.holdfast.region.model.deployment.ApplicationSpec;
import dev.holdfast.region.model.deployment.Deployment;
import dev.holdfast.region.model.deployment.DeploymentState;
import dev.holdfast.region.model.deployment.Release;
import dev.holdfast.region.model.deployment.Rollout;
import dev.holdfast.region.model.deployment.RolloutPlan;
import dev.holdfast.region.model.evacuation.Evacuation;
import dev.holdfast.region.model.evacuation.EvacuationImpact;
import dev.holdfast.region.model.evacuation.EvacuationPlan;
import dev.holdfast.region.store.RegionResources;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Checks that the import of a control-plane snapshot pauses the documents that this service stores. */
class ImportedWorkTest {

    private static final JsonMapper JSON = HoldfastJson.jsonMapper();

    @Test
    void pausesEveryApplication() {
        Application application = new Application(
                new ClusterId("shop"),
                new ApplicationSpec(Map.of(), RolloutPlan.DEFAULT, Duration.ofSeconds(5)),
                new Revision(3));

        assertThat(pause(RegionResources.APPLICATION, application))
                .contains(new Application(
                        application.cluster(), application.settings(), Optional.of("imported"), application.version()));
    }

    @Test
    void pausesRunningDeploymentAsAnOperatorWould() {
        Deployment running = new Deployment(
                new ClusterId("shop"),
                2,
                new Release("2", Optional.empty(), List.of("run"), Map.of(), Optional.empty()),
                Map.of(),
                RolloutPlan.DEFAULT,
                DeploymentState.RUNNING,
                Map.of(new RegionId("eu"), Rollout.waiting(Optional.of(1L), Instant.EPOCH)),
                "ada",
                Instant.EPOCH,
                Optional.empty(),
                Optional.empty(),
                new Revision(3));

        assertThat(pause(RegionResources.DEPLOYMENT, running))
                .isPresent()
                .isEqualTo(DeploymentAction.PAUSE.apply(running, "imported", Instant.EPOCH));
        assertThat(pause(RegionResources.DEPLOYMENT, running.withState(DeploymentState.SUCCEEDED)))
                .isEmpty();
    }

    @Test
    void pausesUnfinishedEvacuationAsAnOperatorWould() {
        Evacuation moving = new Evacuation(
                new RegionId("eu"),
                1,
                Evacuation.Cause.MANUAL,
                EvacuationPlan.DEFAULT,
                Evacuation.Phase.MOVING_PRIMARIES,
                0,
                Instant.EPOCH,
                Optional.empty(),
                Set.of(),
                false,
                "",
                new EvacuationImpact(0, 0, Optional.empty(), Optional.empty(), List.of(), List.of(), List.of()),
                "ada",
                Optional.empty(),
                Instant.EPOCH,
                Optional.empty(),
                new Revision(3));

        assertThat(pause(RegionResources.EVACUATION, moving))
                .isPresent()
                .isEqualTo(EvacuationCommand.PAUSE.apply(moving, "imported", Instant.EPOCH));
        assertThat(pause(RegionResources.EVACUATION, moving.withPhase(Evacuation.Phase.ENDED)))
                .isEmpty();
    }

    private static <T> Optional<T> pause(ResourceType<T> type, T value) {
        StoredResource stored = new StoredResource(
                type.idOf(value),
                type.cluster().apply(value),
                type.region().apply(value),
                type.parent().apply(value),
                JSON.valueToTree(value),
                type.version().apply(value));
        return UnfinishedWork.pause(stored, "imported")
                .map(paused -> JSON.treeToValue(paused.document(), type.javaType()));
    }
}
