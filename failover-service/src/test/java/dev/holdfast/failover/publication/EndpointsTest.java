package dev.holdfast.failover.publication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.publication.decision.DesiredEndpoints;
import dev.holdfast.failover.publication.decision.PublishedVersion;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.publication.Publication;
import dev.holdfast.model.replication.FailoverPhase;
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

    private final PublishedClusterFixture cluster = new PublishedClusterFixture(
            new InMemoryClusterStateStore(InstantSource.system()), new Publication(Optional.empty(), Optional.empty()));

    @ParameterizedTest
    @EnumSource(
            value = FailoverPhase.class,
            names = {"FENCING", "PROMOTING"})
    void isEmptyWhilePrimaryIsBeingReplaced(FailoverPhase phase) {
        cluster.setPrimary(2, 1, phase, true, Set.of());

        assertThat(endpoints()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            value = FailoverPhase.class,
            mode = EnumSource.Mode.EXCLUDE,
            names = {"FENCING", "PROMOTING"})
    void publishesOnlyConfirmedPrimary(FailoverPhase phase) {
        cluster.setPrimary(2, 1, phase, true, Set.of());
        assertThat(endpoints())
                .contains(new DesiredEndpoints(
                        new PublishedVersion(2, 7),
                        Endpoint.parse("10.0.0.1:5432"),
                        List.of(Endpoint.parse("10.0.0.2:5432"), Endpoint.parse("10.0.0.3:5432"))));

        cluster.setPrimary(2, 1, phase, false, Set.of());
        assertThat(endpoints()).isEmpty();
    }

    @Test
    void isEmptyBeforeBootstrap() {
        assertThat(endpoints()).isEmpty();
    }

    @Test
    void excludesUnhealthyAndPendingReinitStandbys() {
        cluster.setPrimary(1, 1, FailoverPhase.STEADY);
        cluster.setHealth(2, HealthStatus.UNHEALTHY);
        assertThat(endpoints().orElseThrow().others()).containsExactly(Endpoint.parse("10.0.0.3:5432"));

        cluster.setHealth(2, HealthStatus.HEALTHY);
        cluster.setPrimary(1, 1, FailoverPhase.STEADY, true, Set.of(PublishedClusterFixture.id(3)));
        assertThat(endpoints().orElseThrow().others()).containsExactly(Endpoint.parse("10.0.0.2:5432"));
    }

    @Test
    void publishesPrimaryRegardlessOfHealth() {
        cluster.setPrimary(1, 1, FailoverPhase.STEADY);
        cluster.setHealth(1, HealthStatus.UNHEALTHY);

        assertThat(endpoints().orElseThrow().primary()).hasValue(Endpoint.parse("10.0.0.1:5432"));
    }

    @Test
    void publishesServingNodesWithoutPrimaryAndIsEmptyWhenNoneServes() {
        assertThat(DesiredEndpoints.ofNodes(cluster.snapshot(), new Revision(7), Map.of(), Instant.EPOCH)
                        .orElseThrow()
                        .others())
                .hasSize(3);
        List.of(1, 2, 3).forEach(node -> cluster.setHealth(node, HealthStatus.UNHEALTHY));
        assertThat(DesiredEndpoints.ofNodes(cluster.snapshot(), new Revision(7), Map.of(), Instant.EPOCH))
                .isEmpty();
    }

    private Optional<DesiredEndpoints> endpoints() {
        return DesiredEndpoints.of(cluster.snapshot(), new Revision(7));
    }
}
