package dev.holdfast.benchmarks.regions;

import dev.holdfast.benchmarks.Benchmark;
import dev.holdfast.benchmarks.BenchmarkResult;
import dev.holdfast.benchmarks.MarkdownTable;
import dev.holdfast.benchmarks.Median;
import dev.holdfast.benchmarks.ResultLine;
import dev.holdfast.benchmarks.RunOptions;
import dev.holdfast.benchmarks.alone.ClusterStateWriter;
import dev.holdfast.benchmarks.alone.StandaloneGateway;
import dev.holdfast.gateway.feed.FeedTransport;
import dev.holdfast.gateway.feed.RoutingFeedClient;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.feed.RoutingFeedServer;
import dev.holdfast.platform.store.postgres.PostgresStoreFixture;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Measures how long a routing control change takes to reach many routing feed clients, each representing one gateway.
 */
@Command(
        name = "exclusion.sh",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = "Measures how quickly many gateways learn that a region is turned off.")
final class ExclusionBenchmark extends Benchmark {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** Each gateway follows two replicas. */
    private static final int CONTROL_REPLICAS = 2;

    /** Toggles that are not measured, so that the code is JIT-compiled as in a long-running gateway. Must be even. */
    private static final int WARM_UP_TOGGLES = 20;

    @Option(
            names = "--gateways",
            paramLabel = "N",
            defaultValue = "100",
            description = "Number of gateways (default: ${DEFAULT-VALUE}).")
    private int gateways;

    @Mixin
    private RunOptions runOptions = new RunOptions(50);

    private ExclusionBenchmark() {}

    public static void main(String[] arguments) {
        execute(new ExclusionBenchmark(), arguments);
    }

    @Override
    protected Optional<String> missingPrerequisite() {
        return Optional.empty();
    }

    @Override
    protected BenchmarkResult measure(Path data) throws Exception {
        // The simulated gateways share the connection cache of this JVM, which holds 5 connections by default.
        System.setProperty("http.maxConnections", Integer.toString(gateways));
        List<AutoCloseable> resources = new ArrayList<>();
        try (StandaloneGateway store = StandaloneGateway.prepare(data.resolve("holdfast"))) {
            BlockingQueue<Boolean> notifications = new LinkedBlockingQueue<>();
            List<URI> feeds = new ArrayList<>();
            for (int number = 0; number < CONTROL_REPLICAS; number++) {
                PostgresStoreFixture connected = PostgresStoreFixture.open(
                        store.database(), "logging.level.root=WARN", "spring.datasource.hikari.maximum-pool-size=4");
                resources.add(connected);
                RoutingFeedServer feed = new RoutingFeedServer(connected.store());
                resources.add(feed);
                feeds.add(feed.address());
            }
            FeedTransport transport = new FeedTransport(() -> feeds, Credentials.NONE);
            for (int gateway = 0; gateway < gateways; gateway++) {
                RoutingFeedClient client = new RoutingFeedClient(
                        "gateway-" + gateway,
                        transport,
                        ClusterState.EMPTY,
                        Thread.ofPlatform().daemon().factory(),
                        System::nanoTime);
                client.onChange(state -> notifications.add(state.off().regions().contains(ClusterStateWriter.REGION)));
                client.start();
                resources.add(client);
            }
            awaitPropagation(notifications, false);
            List<Long> propagationTimes = new ArrayList<>();
            for (int run = 1 - WARM_UP_TOGGLES; run <= runOptions.runs(); run++) {
                boolean off = Math.floorMod(run, 2) == 1;
                store.stateWriter().setRoutingControl(off ? ControlState.OFF : ControlState.ON);
                long committed = System.nanoTime();
                awaitPropagation(notifications, off);
                if (run > 0) {
                    propagationTimes.add(System.nanoTime() - committed);
                }
            }
            long median = Median.of(propagationTimes.stream().mapToLong(Long::longValue));
            long worst =
                    propagationTimes.stream().mapToLong(Long::longValue).max().orElseThrow();
            MarkdownTable table = new MarkdownTable(
                    "Gateways", "Propagation to all gateways, median", "Slowest of " + runOptions.runs());
            table.row(gateways, "%.0f ms".formatted(median / 1e6), "%.0f ms".formatted(worst / 1e6));
            return new BenchmarkResult(
                    table,
                    List.of(),
                    new ResultLine()
                            .add("gateways", gateways)
                            .add("propagation_ms", median / 1e6)
                            .add("propagation_max_ms", worst / 1e6));
        } finally {
            for (AutoCloseable each : resources.reversed()) {
                each.close();
            }
        }
    }

    /** Waits until every gateway has reported the expected state. */
    private void awaitPropagation(BlockingQueue<Boolean> notifications, boolean off)
            throws InterruptedException, TimeoutException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        int notified = 0;
        while (notified < gateways) {
            Boolean next = notifications.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (next == null) {
                throw new TimeoutException("only " + notified + " of " + gateways + " gateways received the change");
            }
            notified += next == off ? 1 : 0;
        }
    }
}
