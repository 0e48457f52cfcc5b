package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.FailoverScenario.A;
import static dev.holdfast.failover.promotion.FailoverScenario.B;
import static dev.holdfast.failover.promotion.FailoverScenario.C;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.holdfast.failover.promotion.model.FailoverEvent;
import dev.holdfast.failover.promotion.model.FailoverReadiness.Condition;
import dev.holdfast.failover.promotion.model.FailoverReadiness.ConditionType;
import dev.holdfast.failover.promotion.model.FailoverReadiness.DataLoss;
import dev.holdfast.failover.promotion.model.Member;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.promotion.model.NodeObservation.Sender;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.failover.promotion.model.SiteLoss;
import dev.holdfast.failover.promotion.model.SiteLoss.Availability;
import dev.holdfast.failover.promotion.model.SiteLoss.Writes;
import dev.holdfast.failover.promotion.model.StorePlacement;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.policy.FailoverPolicy.FailureDomain;
import dev.holdfast.model.policy.FailoverPolicy.OnStandbyLoss;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.PrimaryState;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The primary {@code a} and the standby {@code b} are in region west, and {@code c} is in east. */
class FailureDomainTest {

    private static final NodeId D = new NodeId("d");

    private final FailoverScenario scenario = new FailoverScenario();

    @BeforeEach
    void declareRegion() {
        scenario.members.clear();
        scenario.members.addAll(List.of(member(A, "west", "x"), member(B, "west", "y"), member(C, "east", "x")));
        scenario.policy =
                scenario.policy.withFailureDomain(FailureDomain.REGION).withOnStandbyLoss(OnStandbyLoss.DEGRADE);
        converge(B, C);
    }

    @Test
    void selectsStandbysOutsidePrimaryDomain() {
        assertThat(state().guaranteed()).isEqualTo(any(1, C));
        assertThat(state().potentialStandbys()).containsExactly(B);
        assertThat(conditions()).isEmpty();

        scenario.policy = scenario.policy.withFailureDomain(FailureDomain.ZONE);
        converge(B, C);
        assertThat(state().guaranteed()).as("west/x is not east/x").isEqualTo(any(1, B, C));
        assertThat(state().potentialStandbys()).isEmpty();
    }

    @Test
    void bootstrapsWithStandbysOutsidePrimaryDomain() {
        assertThat(BootstrapDecision.decide(
                        scenario.now,
                        scenario.policy,
                        scenario.members,
                        scenario.reports,
                        Map.of(A, HealthStatus.HEALTHY)))
                .isInstanceOfSatisfying(
                        BootstrapDecision.Adopt.class,
                        adopt -> assertThat(adopt.record().primaryState().desired())
                                .isEqualTo(any(1, C)));
    }

    @Test
    void fallsBackToLocalStandbyUntilOtherRegionReturns() {
        assertThat(step(B).events()).extracting(FailoverEvent::type).contains(EventType.DURABILITY_DEGRADED);
        assertThat(state().guaranteed()).isEqualTo(any(1, B, C));
        assertThat(converge(B)).doesNotContain(EventType.DURABILITY_DEGRADED);
        assertThat(state().guaranteed()).isEqualTo(any(1, B));
        assertThat(conditions()).contains(ConditionType.FAILURE_DOMAIN_DEGRADED);

        assertThat(converge(B, C)).containsOnlyOnce(EventType.DURABILITY_RESTORED);
        assertThat(state().guaranteed()).isEqualTo(any(1, C));
    }

    @Test
    void localStandbyMakesUpForMissingRemoteStandbyWithoutDegrading() {
        scenario.members.add(member(D, "east", "x"));
        scenario.policy = scenario.policy.withSynchronousStandbys(2);
        converge(B, C, D);
        assertThat(state().guaranteed()).isEqualTo(any(2, C, D));

        assertThat(converge(B, C)).doesNotContain(EventType.DURABILITY_DEGRADED);
        assertThat(state().guaranteed()).isEqualTo(any(2, B, C));
    }

    @Test
    void promotesWithoutWaitingForLostRegion() {
        scenario.markUnreachable(B);
        failPrimaryAndDetachQuorum();
        assertThat(state().primary()).isEqualTo(C);
    }

    @Test
    void promotesPotentialStandbyThatIsAheadAndKeepsQuorum() {
        failPrimaryAndDetachQuorum();
        scenario.reportDetached(B, 1, 120);
        scenario.decide();
        assertThat(state().primary()).isEqualTo(B);
        assertThat(state().guaranteed()).isEqualTo(any(1, C));
    }

    @Test
    void stopsWaitingForPotentialStandby() {
        failPrimaryAndDetachQuorum();
        scenario.advanceClock(FailoverScenario.FENCE.dividedBy(4));
        scenario.decide();
        assertThat(state().primary()).isEqualTo(C);
    }

    @Test
    void potentialStandbyIsNoProof() {
        scenario.failPrimary().decide();
        scenario.reportDetached(B, 1, 120);
        assertThat(scenario.decide().record().phase()).isEqualTo(FailoverPhase.FENCING);
    }

    @Test
    void catchesUpFromIneligiblePotentialStandbyUnlessItFails() {
        scenario.setTraits(B, 0, true);
        failPrimaryAndDetachQuorum();
        scenario.reportDetached(B, 1, 120);
        assertThat(scenario.decide().commands()).contains(new NodeCommand.Follow(C, scenario.record.fencingToken(), B));

        scenario.markUnreachable(B);
        scenario.decide();
        scenario.reportDetached(C, 1, 110);
        scenario.decide();
        assertThat(state().primary()).isEqualTo(C);
    }

    @Test
    void switchoverToPotentialStandbyLeavesQuorumOnPrimary() {
        scenario.request = Optional.of(new OperatorRequest.Switchover(1, "alice", Optional.of(B), ""));
        assertThat(scenario.decide().commands())
                .containsExactly(new NodeCommand.Prepare(B, scenario.record.fencingToken(), any(1, C)));
    }

    @Test
    void restartsOnlySynchronousStandbyIfPotentialStandbyCanReplaceIt() {
        scenario.request =
                Optional.of(new OperatorRequest.Restart(1, "alice", C, "1", Duration.ofMinutes(1), false, ""));
        assertThat(scenario.decide().commands())
                .contains(new NodeCommand.Restart(C, scenario.record.fencingToken(), "1"));
    }

    @Test
    void warnsWithoutDeclarationIfPrimaryRegionSatisfiesQuorum() {
        scenario.policy = scenario.policy.withFailureDomain(FailureDomain.NODE);
        converge(B, C);
        assertThat(conditions()).containsExactly(ConditionType.FAILURE_DOMAIN_AT_RISK);
        assertThat(losses("east west witness", Optional.empty()))
                .filteredOn(loss -> loss.nodes().equals(List.of(A, B)))
                .extracting(SiteLoss::writes, SiteLoss::dataLoss)
                .containsExactly(tuple(Writes.BLOCKED, DataLoss.POSSIBLE));

        scenario.members.replaceAll(
                node -> member(node.id(), "west", node.zone().value()));
        assertThat(conditions()).isEmpty();
    }

    @Test
    void warnsIfOtherRegionHasNoCandidate() {
        scenario.setTraits(C, 0, true);
        assertThat(conditions()).containsExactly(ConditionType.FAILURE_DOMAIN_AT_RISK);
    }

    @Test
    void assessesEveryRegionAndZone() {
        StorePlacement store =
                new StorePlacement(List.of(member(A, "west", "x"), member(B, "east", "x"), member(C, "witness", "x")));
        assertThat(losses("east/x west/x witness/x", Optional.of(store)))
                .allMatch(loss -> loss.dataLoss() == DataLoss.NONE)
                .extracting(SiteLoss::summary)
                .containsExactly(
                        "If region east were lost, writes would resume with the remaining standbys.",
                        "If zone east/x were lost, writes would resume with the remaining standbys.",
                        "If region west were lost, writes would resume on c.",
                        "If zone west/x were lost, writes would resume on b.",
                        "If zone west/y were lost, writes would continue.",
                        "If region witness were lost, writes would continue.",
                        "If zone witness/x were lost, writes would continue.");
    }

    @Test
    void losingStoreBlocksFailover() {
        assertThat(losses("east west witness", Optional.of(new StorePlacement(scenario.members))))
                .filteredOn(loss -> loss.store() == Availability.LOST)
                .extracting(SiteLoss::summary)
                .containsExactly("If region west were lost, writes would stop: the store would be unavailable.");
    }

    @ParameterizedTest
    @CsvSource({
        "west/x west/y east, AVAILABLE, RESUME",
        "west/x west/x east, LOST, BLOCKED",
        "west/x east, LOST, BLOCKED",
        "west west east, UNKNOWN, RESUME",
        "unknown Rack_7 east, UNKNOWN, RESUME"
    })
    void assessesObserverQuorumWithoutPrimaryZone(String locations, Availability observers, Writes writes) {
        assertThat(losses(locations, Optional.empty()))
                .filteredOn(loss -> loss.nodes().equals(List.of(A)))
                .extracting(SiteLoss::observers, SiteLoss::writes)
                .containsExactly(tuple(observers, writes));
    }

    private List<SiteLoss> losses(String observerLocations, Optional<StorePlacement> store) {
        List<Observer> observers = Stream.of(observerLocations.split(" "))
                .map(location -> new Observer(new ObserverId("o"), location, 3, false, scenario.now, true))
                .toList();
        return new FailoverDecider().siteLosses(scenario.snapshot(), observers, store);
    }

    private void failPrimaryAndDetachQuorum() {
        scenario.failPrimary().decide();
        scenario.reportDetached(C, 1, 100);
        scenario.decide();
    }

    /** Decides after the primary has applied the desired quorum. */
    private FailoverDecision step(NodeId... connected) {
        Map<NodeId, Lsn> flushed = new HashMap<>();
        Stream.of(connected).forEach(node -> flushed.put(node, new Lsn(100)));
        scenario.reportPrimary(A, 1, 100, new Sender(state().desired(), Lsn.ZERO, flushed));
        return scenario.decide();
    }

    private List<EventType> converge(NodeId... connected) {
        List<EventType> events = new ArrayList<>();
        for (int round = 0; round < 5; round++) {
            step(connected).events().forEach(event -> events.add(event.type()));
        }
        return events;
    }

    private List<ConditionType> conditions() {
        return scenario.readiness().conditions().stream().map(Condition::type).toList();
    }

    private PrimaryState state() {
        return scenario.record.primaryState();
    }

    private static SyncQuorum any(int required, NodeId... standbys) {
        return new SyncQuorum(required, Set.of(standbys));
    }

    private static Member member(NodeId id, String region, String zone) {
        return new Member(id, new RegionId(region), new ZoneId(zone), 0, false);
    }
}
