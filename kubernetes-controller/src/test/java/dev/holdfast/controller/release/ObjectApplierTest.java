package dev.holdfast.controller.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ObjectApplierTest {

    /** Kubernetes omits counts of zero from a status. */
    @ParameterizedTest
    @CsvSource({
        "0,  ,  ,  , true",
        "0, 1, 1, 1, true",
        "2,  ,  ,  , false",
        "2, 2, 2, 1, true",
        "2, 3, 2, 2, false",
    })
    void aDeploymentIsRolledOutWhenNoOldPodRemainsAndAWantedPodIsAvailable(
            int wanted, Integer pods, Integer updated, Integer available, boolean isRolledOut) {
        Deployment deployment = new DeploymentBuilder()
                .withNewMetadata()
                .withGeneration(1L)
                .endMetadata()
                .withNewSpec()
                .withReplicas(wanted)
                .endSpec()
                .withNewStatus()
                .withObservedGeneration(1L)
                .withReplicas(pods)
                .withUpdatedReplicas(updated)
                .withAvailableReplicas(available)
                .endStatus()
                .build();

        assertThat(ObjectApplier.isRolledOut(deployment)).isEqualTo(isRolledOut);
    }
}
