package dev.holdfast.health.watch;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests an observer that loses most of its four nodes at once. */
class GatewayEvidenceTest implements OpinionListener {

    private final OpinionTracker tracker = new OpinionTracker(
            new ObserverId("health-1"),
            new IsolationSettings(Duration.ofSeconds(10), 3),
            () -> Instant.EPOCH,
            this,
            RestoredState.NONE);
    private final List<NodeId> nodes =
            IntStream.range(0, 4).mapToObj(i -> new NodeId("shop-" + i)).toList();
    private final Map<NodeId, CheckTarget> targets = new LinkedHashMap<>();
    private Duration now = Duration.ZERO;
    private long upAtRejoin = -1;

    @BeforeEach
    void start() {
        nodes.forEach(id -> targets.put(
                id,
                new CheckTarget(
                        id,
                        new ClusterId("shop"),
                        new Endpoint("10.0.0.1", 80),
                        HealthCheck.DEFAULT,
                        NodeTls.DEFAULT)));
        tracker.onTargetsChanged(targets);
        run(1, 0);
    }

    @Test
    void votesDownWhatGatewaysCannotReachEither() {
        nodes.forEach(tracker::recordGatewayFailure);
        run(3, 4);

        assertThat(tracker.isolation().isolated()).isFalse();
        assertThat(tracker.count(Opinion.DOWN)).isEqualTo(4);
    }

    @Test
    void resumesVotingWhenGatewaysConfirmTheFailures() {
        run(5, 4);
        assertThat(tracker.isolation().isolated()).isTrue();

        nodes.forEach(tracker::recordGatewayFailure);
        run(4, 4);

        assertThat(tracker.isolation().isolated()).isFalse();
        assertThat(upAtRejoin).isZero();
    }

    @Test
    void staysIsolatedFromNodesThatNoGatewayHasLost() {
        tracker.recordGatewayFailure(nodes.getFirst());
        run(20, 4);

        assertThat(tracker.isolation().isolated()).isTrue();
        assertThat(tracker.count(Opinion.UP)).isEqualTo(3);
    }

    @Test
    void forgetsAGatewayFailureThatACheckRefutes() {
        nodes.forEach(tracker::recordGatewayFailure);
        run(1, 0);
        run(5, 4);

        assertThat(tracker.count(Opinion.DOWN)).isZero();
    }

    @Test
    void doesNotVoteLostNodesUpWhenItRejoins() {
        run(40, 3);

        assertThat(upAtRejoin).isOne();
    }

    private void run(int seconds, int unreachable) {
        for (int second = 0; second < seconds; second++) {
            now = now.plusSeconds(1);
            for (NodeId node : nodes) {
                ProbeOutcome outcome = nodes.indexOf(node) < unreachable ? ProbeOutcome.TIMEOUT : ProbeOutcome.SUCCESS;
                tracker.onCheckCompleted(
                        Objects.requireNonNull(targets.get(node)),
                        new CheckSample(outcome, now, now),
                        new ProbeResult(outcome, Instant.EPOCH, Duration.ZERO, "simulated"));
            }
            tracker.onTick(now);
        }
    }

    @Override
    public void isolationChanged() {
        upAtRejoin = tracker.isolation().isolated() ? -1 : tracker.count(Opinion.UP);
    }

    @Override
    public void opinionChanged(NodeId node) {}

    @Override
    public void requestUrgentChecks(Set<NodeId> nodes) {}

    @Override
    public void requestRechecks(Set<NodeId> nodes) {}
}
