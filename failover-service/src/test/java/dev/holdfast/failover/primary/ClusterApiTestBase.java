package dev.holdfast.failover.primary;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.FailoverPhase;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;

/** Base class for tests that skip time, or work with the fake agents of the cluster. */
public abstract class ClusterApiTestBase extends FailoverApiTestBase {

    private Duration skippedTime = Duration.ZERO;

    /** Other test classes share the clock. */
    @AfterEach
    public void restoreClock() {
        CLUSTERS.advanceClock(skippedTime.negated());
    }

    public void skipTime(Duration time) {
        skippedTime = skippedTime.plus(time);
        CLUSTERS.advanceClock(time);
    }

    public FakeAgent agent(String letter) {
        return CLUSTERS.agent(db, letter);
    }

    public List<FakeAgent> agents() {
        return FakeClusters.nodes(db).stream().map(CLUSTERS::agent).toList();
    }

    public NodeId primary() {
        return CLUSTERS.primary(db).record().primaryState().primary();
    }

    /** Crashes a, and waits until another node has replaced it, without advancing any operation. */
    public void failOver() {
        agent("a").crash();
        CLUSTERS.setVerdict(db, agent("a").node, HealthStatus.UNHEALTHY);
        reconcileUntil(() -> !primary().equals(agent("a").node) && CLUSTERS.phase(db) == FailoverPhase.STEADY);
    }

    /** Returns the names of the cluster's events that match the pattern, oldest first. */
    public List<String> events(String pattern) {
        return CLUSTERS.events(db).stream()
                .map(event -> event.entry().typeName())
                .filter(name -> name.matches(pattern))
                .toList();
    }
}
