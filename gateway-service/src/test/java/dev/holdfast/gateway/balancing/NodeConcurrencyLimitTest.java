package dev.holdfast.gateway.balancing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.gateway.balancing.ejection.FailureKind;
import dev.holdfast.gateway.balancing.ejection.OutlierDetector;
import dev.holdfast.gateway.routing.RoutedCluster;
import dev.holdfast.gateway.routing.Target;
import dev.holdfast.gateway.routing.TestClusters;
import dev.holdfast.model.traffic.Balancing;
import dev.holdfast.model.traffic.Ejection;
import dev.holdfast.model.traffic.Limits;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class NodeConcurrencyLimitTest {

    private static final Limits TWO = new Limits(Optional.of(2), Optional.empty());

    private final AtomicLong nanos = new AtomicLong();
    private final OutlierDetector outlierDetector = new OutlierDetector(() -> Instant.EPOCH, nanos::get);
    private final RoutedCluster cluster =
            TestClusters.cluster(TestClusters.settings(Balancing.DEFAULT, Ejection.DEFAULT), 2, 2);
    private final List<Target> targets = List.copyOf(cluster.serving());
    private int outstanding;

    private NodeConcurrencyLimit limit(Limits limits) {
        return new NodeConcurrencyLimit(limits, outlierDetector.ejectedNodes(cluster.id()), node -> outstanding);
    }

    @Test
    void limitsHalfOpenNodeUnlessNoOtherHasCapacity() {
        Target first = targets.getFirst();
        for (int i = 0; i < 5; i++) {
            outlierDetector.recordFailure(cluster, first.id(), FailureKind.FAILED);
        }
        assertThat(limit(Limits.NONE).hasHalfOpenNodes()).isFalse();
        nanos.addAndGet(Duration.ofSeconds(10).toNanos());

        NodeConcurrencyLimit limit = limit(Limits.NONE);
        assertThat(limit.hasHalfOpenNodes()).isTrue();
        assertThat(limit.halfOpenLimit(first, true)).isEqualTo(3);
        assertThat(limit.halfOpenLimit(first, false)).isEqualTo(1);
        assertThat(limit.halfOpenLimit(targets.getLast(), false)).isEqualTo(Integer.MAX_VALUE);
        outstanding = 2;
        assertThat(limit.withinHalfOpenLimit(true)).accepts(first);
        assertThat(limit.withinHalfOpenLimit(false)).rejects(first).accepts(targets.getLast());
        assertThat(limit.withinConfiguredLimit()).accepts(first);
    }

    @Test
    void enforcesConfiguredLimitPerNode() {
        outstanding = 1;
        assertThat(limit(TWO).withinConfiguredLimit()).accepts(targets.getFirst());
        outstanding = 2;
        assertThat(limit(TWO).withinConfiguredLimit()).rejects(targets.getFirst());
        assertThat(limit(Limits.NONE).withinConfiguredLimit()).accepts(targets.getFirst());
    }
}
