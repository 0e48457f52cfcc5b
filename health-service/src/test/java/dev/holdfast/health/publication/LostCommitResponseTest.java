package dev.holdfast.health.publication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.health.isolation.IsolationSettings;
import dev.holdfast.health.opinion.CheckSample;
import dev.holdfast.health.probe.CheckTarget;
import dev.holdfast.health.watch.OpinionListener;
import dev.holdfast.health.watch.OpinionTracker;
import dev.holdfast.health.watch.RestoredState;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.model.health.ProbeOutcome;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.traffic.NodeTls;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StoreUnavailableException;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.SQLNonTransientConnectionException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Tests a transaction that commits while the connection breaks, so that the caller sees a failure. */
class LostCommitResponseTest implements OpinionListener {

    private static final ObserverId SELF = new ObserverId("health-1");

    private final InstantSource clock = () -> StoreFixtures.SOME_TIME;
    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(clock);
    private final VirtualTimeScheduler time = VirtualTimeScheduler.create();
    private final OpinionTracker tracker =
            new OpinionTracker(SELF, new IsolationSettings(Duration.ofSeconds(10), 3), clock, this, RestoredState.NONE);
    private final OpinionPublisher publisher = new OpinionPublisher(
            SELF,
            responseDroppingStore(),
            tracker,
            time,
            clock,
            new OpinionMetrics(new SimpleMeterRegistry()),
            RestoredState.NONE);

    private boolean dropResponses;
    private long second;

    @Test
    void correctsOpinionCommittedDespiteConnectionError() {
        store.heartbeat(SELF, "here", 1);
        Node node = store.change(change -> {
            change.record(StoreFixtures.entry(EventType.CLUSTER_DECLARED));
            change.put(StoreFixtures.region("north", "a"));
            change.put(StoreFixtures.cluster("shop"));
            return change.put(StoreFixtures.node("node-1", "shop", "north", "a"));
        });
        CheckTarget target =
                new CheckTarget(node.id(), node.cluster(), node.address(), HealthCheck.DEFAULT, NodeTls.DEFAULT);
        tracker.onTargetsChanged(Map.of(node.id(), target));
        recordChecks(target, ProbeOutcome.SUCCESS, 1);
        time.advanceTimeBy(Duration.ofSeconds(1));

        dropResponses = true;
        recordChecks(target, ProbeOutcome.REFUSED, 3);
        time.advanceTimeBy(Duration.ofMillis(1));
        dropResponses = false;
        assertThat(stored(node.id())).containsExactly(Opinion.DOWN);

        recordChecks(target, ProbeOutcome.SUCCESS, 20);
        time.advanceTimeBy(Duration.ofSeconds(1));
        assertThat(stored(node.id())).containsExactly(Opinion.UP);
    }

    private void recordChecks(CheckTarget target, ProbeOutcome outcome, int times) {
        for (int i = 0; i < times; i++) {
            Duration now = Duration.ofSeconds(++second);
            tracker.onCheckCompleted(
                    target,
                    new CheckSample(outcome, now, now),
                    new ProbeResult(outcome, clock.instant(), Duration.ZERO, "simulated"));
        }
    }

    private List<Opinion> stored(NodeId node) {
        return store.<List<NodeOpinion>>read(view -> view.opinionsOn(node)).stream()
                .map(NodeOpinion::opinion)
                .toList();
    }

    private ClusterStateStore responseDroppingStore() {
        InvocationHandler handler = (_, method, arguments) -> {
            Object result = method.invoke(store, arguments);
            if (dropResponses && method.getName().equals("change")) {
                throw new StoreUnavailableException("gone", new SQLNonTransientConnectionException("gone"));
            }
            return result;
        };
        Class<ClusterStateStore> type = ClusterStateStore.class;
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @Override
    public void opinionChanged(NodeId node) {
        publisher.onOpinionChanged(node);
    }

    @Override
    public void isolationChanged() {}

    @Override
    public void requestUrgentChecks(Set<NodeId> nodes) {}

    @Override
    public void requestRechecks(Set<NodeId> nodes) {}
}
