package dev.holdfast.benchmarks.regions;

import dev.holdfast.benchmarks.Benchmark;
import dev.holdfast.benchmarks.Conclusion;
import dev.holdfast.benchmarks.Figures;
import dev.holdfast.benchmarks.MarkdownTable;
import dev.holdfast.benchmarks.Median;
import dev.holdfast.benchmarks.Runs;
import dev.holdfast.benchmarks.alone.GatewayAlone;
import dev.holdfast.benchmarks.alone.OtherServices;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.postgres.StoreOnPostgres;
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

/** Copies of the cluster state, each as a gateway keeps one, that all have to hear of the same change. */
@Command(
        name = "exclusion.sh",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = "How soon many gateways know that a region is off.")
final class ExclusionBenchmark extends Benchmark {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    /** Each has a feed of changes and connections of its own, which several gateways share: the store allows 100 connections. */
    private static final int STORES = 10;

    /** Turns that aren't counted: gateways that have run for a while have compiled what they do. An even number. */
    private static final int WARM_UP = 20;

    @Option(
            names = "--gateways",
            paramLabel = "N",
            defaultValue = "100",
            description = "How many, a multiple of 10 (default: ${DEFAULT-VALUE}).")
    private int gateways;

    @Mixin
    private Runs runs = new Runs(50);

    private ExclusionBenchmark() {}

    public static void main(String[] arguments) {
        execute(new ExclusionBenchmark(), arguments);
    }

    @Override
    protected Optional<String> obstacle() {
        return Optional.empty();
    }

    @Override
    protected Conclusion measure(Path data) throws Exception {
        List<AutoCloseable> open = new ArrayList<>();
        try (GatewayAlone store = GatewayAlone.prepare(data.resolve("holdfast"))) {
            BlockingQueue<Boolean> heard = new LinkedBlockingQueue<>();
            for (int number = 0; number < STORES; number++) {
                StoreOnPostgres connected = StoreOnPostgres.open(
                        store.database(), "logging.level.root=WARN", "spring.datasource.hikari.maximum-pool-size=4");
                open.add(connected);
                for (int gateway = 0; gateway < gateways / STORES; gateway++) {
                    ClusterStateReplica replica = new ClusterStateReplica(
                            connected.store(),
                            ClusterState.EMPTY,
                            Thread.ofPlatform().daemon().factory());
                    replica.onChange(state -> heard.add(state.off().regions().contains(OtherServices.REGION)));
                    replica.start();
                    open.add(replica);
                }
            }
            await(heard, false);
            List<Long> slowest = new ArrayList<>();
            for (int run = 1 - WARM_UP; run <= runs.count(); run++) {
                boolean off = Math.floorMod(run, 2) == 1;
                store.otherServices().turn(off ? ControlState.OFF : ControlState.ON);
                long committed = System.nanoTime();
                await(heard, off);
                if (run > 0) {
                    slowest.add(System.nanoTime() - committed);
                }
            }
            long median = Median.of(slowest.stream().mapToLong(Long::longValue));
            long worst = slowest.stream().mapToLong(Long::longValue).max().orElseThrow();
            MarkdownTable table =
                    new MarkdownTable("Gateways", "Until the last one knows, median", "Slowest of " + runs.count());
            table.row(gateways, "%.0f ms".formatted(median / 1e6), "%.0f ms".formatted(worst / 1e6));
            return new Conclusion(
                    table,
                    List.of(),
                    new Figures()
                            .add("gateways", gateways)
                            .add("last_knows_ms", median / 1e6)
                            .add("last_knows_max_ms", worst / 1e6));
        } finally {
            for (AutoCloseable each : open.reversed()) {
                each.close();
            }
        }
    }

    /** Until every gateway has told the same. */
    private void await(BlockingQueue<Boolean> heard, boolean off) throws InterruptedException, TimeoutException {
        long deadline = System.nanoTime() + LIMIT.toNanos();
        int told = 0;
        while (told < gateways) {
            Boolean next = heard.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (next == null) {
                throw new TimeoutException("only " + told + " of " + gateways + " gateways have heard of the change");
            }
            told += next == off ? 1 : 0;
        }
    }
}
