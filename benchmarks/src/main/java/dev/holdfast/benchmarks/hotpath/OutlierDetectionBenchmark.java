package dev.holdfast.benchmarks.hotpath;

import dev.holdfast.benchmarks.routes.SyntheticClusters;
import dev.holdfast.gateway.ejection.EjectedNodes;
import dev.holdfast.gateway.ejection.FailureKind;
import dev.holdfast.gateway.ejection.OutlierDetector;
import dev.holdfast.gateway.routing.RoutedCluster;
import dev.holdfast.gateway.routing.RoutingTable;
import dev.holdfast.gateway.routing.Target;
import dev.holdfast.model.id.NodeId;
import java.time.Clock;
import java.util.Iterator;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** Measures the cost of recording a response in a cluster where one node failed recently. */
@State(Scope.Thread)
public class OutlierDetectionBenchmark {

    private final RoutedCluster cluster = RoutingTable.of(new SyntheticClusters(1, 80).state(), RoutingTable.EMPTY)
            .clusters()
            .iterator()
            .next();

    /** The monotonic clock is frozen, so the failure never expires. */
    private final OutlierDetector outlierDetector = new OutlierDetector(Clock.systemUTC(), () -> 0);

    private final NodeId healthyNode;
    private final NodeId suspectNode;

    public OutlierDetectionBenchmark() {
        Iterator<Target> nodes = cluster.serving().iterator();
        healthyNode = nodes.next().id();
        suspectNode = nodes.next().id();
        outlierDetector.recordFailure(cluster, suspectNode, FailureKind.FAILED);
    }

    @Benchmark
    public EjectedNodes responseFromHealthyNode() {
        outlierDetector.recordSuccess(cluster.id(), healthyNode);
        return outlierDetector.ejectedNodes(cluster.id());
    }

    @Benchmark
    public EjectedNodes responseFromSuspectNode() {
        outlierDetector.recordSuccess(cluster.id(), suspectNode);
        return outlierDetector.ejectedNodes(cluster.id());
    }
}
