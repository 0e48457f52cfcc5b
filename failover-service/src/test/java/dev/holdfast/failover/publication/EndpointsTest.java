package dev.holdfast.failover.publication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.publication.plan.Endpoints;
import dev.holdfast.failover.publication.plan.Stamp;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.publication.Publication;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EndpointsTest {

    private final PublishedCluster cluster = new PublishedCluster(
            new InMemoryClusterStateStore(InstantSource.system()), new Publication(Optional.empty(), Optional.empty()));

    @ParameterizedTest
    @EnumSource(
            value = FailoverPhase.class,
            names = {"FENCING", "PROMOTING"})
    void nothingIsSaidWhileThePrimaryIsBeingReplaced(FailoverPhase phase) {
        cluster.primary(2, 1, phase, true, Set.of());

        assertThat(endpoints()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            value = FailoverPhase.class,
            mode = EnumSource.Mode.EXCLUDE,
            names = {"FENCING", "PROMOTING"})
    void aConfirmedPrimaryIsPublishedAndAnUnconfirmedOneIsNot(FailoverPhase phase) {
        cluster.primary(2, 1, phase, true, Set.of());
        assertThat(endpoints())
                .contains(new Endpoints(
                        new Stamp(2, 7),
                        Endpoint.parse("10.0.0.1:5432"),
                        List.of(Endpoint.parse("10.0.0.2:5432"), Endpoint.parse("10.0.0.3:5432"))));

        cluster.primary(2, 1, phase, false, Set.of());
        assertThat(endpoints()).isEmpty();
    }

    @Test
    void nothingIsSaidBeforeThereIsAPrimary() {
        assertThat(endpoints()).isEmpty();
    }

    @Test
    void onlyStandbysThatTakeTrafficAndHoldTheClustersHistoryArePublished() {
        cluster.primary(1, 1, FailoverPhase.STEADY);
        cluster.verdict(2, HealthStatus.UNHEALTHY);
        assertThat(endpoints().orElseThrow().others()).containsExactly(Endpoint.parse("10.0.0.3:5432"));

        cluster.verdict(2, HealthStatus.HEALTHY);
        cluster.primary(1, 1, FailoverPhase.STEADY, true, Set.of(PublishedCluster.id(3)));
        assertThat(endpoints().orElseThrow().others()).containsExactly(Endpoint.parse("10.0.0.2:5432"));
    }

    @Test
    void thePrimaryStaysPublishedWhateverTheObserversThinkOfIt() {
        cluster.primary(1, 1, FailoverPhase.STEADY);
        cluster.verdict(1, HealthStatus.UNHEALTHY);

        assertThat(endpoints().orElseThrow().primary()).hasValue(Endpoint.parse("10.0.0.1:5432"));
    }

    @Test
    void withoutAPrimaryAllThatTakeTrafficArePublishedAndNoneIsNoReasonToForgetThem() {
        assertThat(Endpoints.ofNodes(cluster.members(), new Revision(7), Map.of(), Instant.EPOCH)
                        .orElseThrow()
                        .others())
                .hasSize(3);
        List.of(1, 2, 3).forEach(node -> cluster.verdict(node, HealthStatus.UNHEALTHY));
        assertThat(Endpoints.ofNodes(cluster.members(), new Revision(7), Map.of(), Instant.EPOCH))
                .isEmpty();
    }

    private Optional<Endpoints> endpoints() {
        return Endpoints.of(cluster.members(), new Revision(7));
    }
}
