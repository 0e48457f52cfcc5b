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
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the cost of ruling out isolation when many nodes fail and the others are reachable. */
class ManyUnresponsiveNodesTest implements OpinionListener {

    private static final int NODES = 1_000;

    private static final int UNRESPONSIVE = 300;

    private static final ClusterId SHOP = new ClusterId("shop");

    private final OpinionTracker tracker = new OpinionTracker(
            new ObserverId("health-1"),
            new IsolationSettings(Duration.ofSeconds(10), 3),
            () -> Instant.EPOCH,
            this,
            RestoredState.NONE);

    private final Map<NodeId, CheckTarget> targets = new LinkedHashMap<>();
    private int lookups;

    @Test
    void doesNotScanAllNodesForEachFailure() {
        for (int node = 1; node <= NODES; node++) {
            NodeId id = new NodeId("shop-" + node);
            targets.put(
                    id, new CheckTarget(id, SHOP, new Endpoint("10.0.0.1", 80), HealthCheck.DEFAULT, NodeTls.DEFAULT));
        }
        tracker.onTargetsChanged(targets);
        tracker.setDependencies(countingDependencyMap());
        checkAll(0, 0);
        for (int second = 1; second <= HealthCheck.DEFAULT.fall(); second++) {
            checkAll(second, UNRESPONSIVE);
        }
        assertThat(tracker.count(Opinion.DOWN)).isEqualTo(UNRESPONSIVE);
        assertThat(lookups).isLessThan(UNRESPONSIVE * NODES);
    }

    /** The map is queried once or twice per check, and for each node in every full scan. */
    @SuppressWarnings("unchecked")
    private Map<ClusterId, DependencyStatus> countingDependencyMap() {
        Map<ClusterId, DependencyStatus> none = Map.of();
        InvocationHandler handler = (_, method, arguments) -> {
            lookups++;
            return method.invoke(none, arguments);
        };
        return (Map<ClusterId, DependencyStatus>)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Map.class}, handler);
    }

    private void checkAll(int second, int unresponsive) {
        int checked = 0;
        for (CheckTarget target : targets.values()) {
            ProbeOutcome outcome = checked++ < unresponsive ? ProbeOutcome.TIMEOUT : ProbeOutcome.SUCCESS;
            Duration now = Duration.ofSeconds(second);
            tracker.onCheckCompleted(
                    target,
                    new CheckSample(outcome, now, now),
                    new ProbeResult(outcome, Instant.EPOCH, Duration.ZERO, "simulated"));
        }
    }

    @Override
    public void opinionChanged(NodeId node) {}

    @Override
    public void isolationChanged() {}

    @Override
    public void requestUrgentChecks(Set<NodeId> nodes) {}

    @Override
    public void requestRechecks(Set<NodeId> nodes) {}
}
