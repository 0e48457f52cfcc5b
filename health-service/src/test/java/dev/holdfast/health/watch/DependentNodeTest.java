package dev.holdfast.health.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.health.dependency.DependencyStatus;
import dev.holdfast.health.isolation.IsolationSettings;
import dev.holdfast.health.opinion.CheckSample;
import dev.holdfast.health.probe.CheckTarget;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.model.health.ProbeOutcome;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.traffic.NodeTls;
import dev.holdfast.testing.Generator;
import dev.holdfast.testing.SeededTest;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Property tests for one observer's opinion on a node whose cluster has a dependency. */
class DependentNodeTest {

    private static final ClusterId SHOP = new ClusterId("shop");

    private static final ClusterId ORDERS = new ClusterId("orders");

    private static final NodeId NODE = new NodeId("shop-1");

    private static final CheckTarget TARGET =
            new CheckTarget(NODE, SHOP, new Endpoint("10.0.0.1", 80), HealthCheck.DEFAULT, NodeTls.DEFAULT);

    private static final Duration GRACE_PERIOD = Duration.ofSeconds(5);

    /** One check, a second after the previous one. */
    record Check(ProbeOutcome outcome, boolean dependencyDown) {

        boolean countsAsFailure() {
            return outcome == ProbeOutcome.REFUSED || (!outcome.isSuccess() && !dependencyDown);
        }
    }

    /** An observer that tracks one node. */
    private static final class TestObserver {

        private final OpinionTracker tracker = new OpinionTracker(
                new ObserverId("health-1"),
                new IsolationSettings(Duration.ofSeconds(10), 3),
                () -> Instant.EPOCH,
                new NoOpListener(),
                RestoredState.NONE);

        private long second;

        TestObserver() {
            tracker.onTargetsChanged(Map.of(NODE, TARGET));
        }

        Optional<Opinion> recordCheck(Check check) {
            Optional<ClusterId> unavailable = check.dependencyDown() ? Optional.of(ORDERS) : Optional.empty();
            tracker.setDependencies(Map.of(SHOP, new DependencyStatus(unavailable, GRACE_PERIOD)));
            Duration now = Duration.ofSeconds(++second);
            ProbeResult result = new ProbeResult(check.outcome(), Instant.EPOCH, Duration.ZERO, "simulated");
            tracker.onCheckCompleted(TARGET, new CheckSample(check.outcome(), now, now), result);
            return tracker.currentOpinion(NODE).map(opinion -> opinion.opinion().opinion());
        }
    }

    @SeededTest(seeds = 500)
    void marksNodeDownOnlyForItsOwnFailures(Generator random) {
        List<Check> checks = checkSequences(random);
        TestObserver node = new TestObserver();
        Optional<Opinion> before = Optional.empty();
        for (int i = 0; i < checks.size(); i++) {
            Optional<Opinion> after = node.recordCheck(checks.get(i));
            if (!after.equals(before) && after.equals(Optional.of(Opinion.DOWN))) {
                int fall = HealthCheck.DEFAULT.fall();
                assertThat(i).isGreaterThanOrEqualTo(fall - 1);
                assertThat(checks.subList(i - fall + 1, i + 1)).allMatch(Check::countsAsFailure);
            }
            before = after;
        }
    }

    @SeededTest(seeds = 200)
    void respondingNodeRecoversRegardlessOfDependency(Generator random) {
        List<Check> checks = checkSequences(random);
        boolean lost = random.nextBoolean();
        TestObserver node = new TestObserver();
        checks.forEach(node::recordCheck);
        Optional<Opinion> opinion = Optional.empty();
        for (int i = 0; i < 40; i++) {
            opinion = node.recordCheck(new Check(ProbeOutcome.SUCCESS, lost));
        }
        assertThat(opinion).contains(Opinion.UP);
    }

    @SeededTest(seeds = 200)
    void marksFailingNodeDownAfterDependencyRecovers(Generator random) {
        List<Check> checks = checkSequences(random);
        TestObserver node = new TestObserver();
        checks.forEach(node::recordCheck);
        Optional<Opinion> opinion = Optional.empty();
        for (int i = 0; i <= HealthCheck.DEFAULT.fall() + GRACE_PERIOD.toSeconds(); i++) {
            opinion = node.recordCheck(new Check(ProbeOutcome.UNEXPECTED_RESPONSE, false));
        }
        assertThat(opinion).contains(Opinion.DOWN);
    }

    private static List<Check> checkSequences(Generator random) {
        List<ProbeOutcome> outcomes = List.of(
                ProbeOutcome.SUCCESS, ProbeOutcome.UNEXPECTED_RESPONSE, ProbeOutcome.TIMEOUT, ProbeOutcome.REFUSED);
        // Outcomes and dependency outages last for several checks, as they do in production.
        Supplier<List<Check>> streak = () ->
                Collections.nCopies(random.between(1, 12), new Check(random.oneOf(outcomes), random.nextBoolean()));
        return random.listOf(0, 12, streak).stream().flatMap(List::stream).toList();
    }

    private static final class NoOpListener implements OpinionListener {

        @Override
        public void opinionChanged(NodeId node) {}

        @Override
        public void isolationChanged() {}

        @Override
        public void requestUrgentChecks(Set<NodeId> nodes) {}

        @Override
        public void requestRechecks(Set<NodeId> nodes) {}
    }
}
