package dev.holdfast.benchmarks.hotpath;

import dev.holdfast.benchmarks.routes.SyntheticClusters;
import dev.holdfast.gateway.routing.RouteMatch;
import dev.holdfast.gateway.routing.RoutingTable;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** Measures matching a request against 10,000 routes. */
@State(Scope.Thread)
public class RouteLookupBenchmark {

    private static final int CLUSTERS = 100;

    /** The hosts are looked up in rotation, because repeating a recent lookup is faster. */
    private static final int HOSTS = 1 << 12;

    private final RoutingTable table = RoutingTable.of(new SyntheticClusters(CLUSTERS, 80).state(), RoutingTable.EMPTY);

    private final String[] hosts = IntStream.range(0, HOSTS)
            .mapToObj(number -> SyntheticClusters.host(number % CLUSTERS, number / CLUSTERS))
            .toArray(String[]::new);

    private int next;

    @Benchmark
    public @Nullable RouteMatch routeLookup() {
        next = (next + 1) % HOSTS;
        return table.match(hosts[next], "/of/shop/items/7");
    }
}
