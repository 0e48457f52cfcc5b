package dev.holdfast.benchmarks.failover;

import dev.holdfast.benchmarks.BaselineOptions;
import dev.holdfast.benchmarks.Benchmark;
import dev.holdfast.benchmarks.BenchmarkResult;
import dev.holdfast.benchmarks.Build;
import dev.holdfast.benchmarks.CpuTime;
import dev.holdfast.benchmarks.DurationOptions;
import dev.holdfast.benchmarks.ResidentMemory;
import dev.holdfast.benchmarks.failover.IdleSummary.Installation;
import dev.holdfast.benchmarks.failover.IdleSummary.Part;
import dev.holdfast.benchmarks.failover.IdleSummary.Usage;
import dev.holdfast.endtoend.DatabaseNode;
import dev.holdfast.endtoend.NetworkNamespace;
import dev.holdfast.endtoend.RunningQuickstart;
import dev.holdfast.quickstart.database.DatabaseNodes;
import dev.holdfast.quickstart.database.LedgerProcess;
import dev.holdfast.quickstart.service.Services;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures two quickstarts and a Patroni cluster over the same period, in which none of them has a client. */
@Command(
        name = "idle.sh",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = "Compares the CPU time and memory of an idle quickstart with Patroni and an earlier commit.")
final class IdleBenchmark extends Benchmark {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String STORE = "postgres";

    @Option(
            names = "--regions",
            paramLabel = "N",
            description =
                    "The topology of both quickstarts. With 1, the gateway and each control service have their own"
                            + " process (default: they share one).")
    private Optional<Integer> regions = Optional.empty();

    @Option(
            names = "--first-start",
            description = "Do not restart the quickstarts. This is quicker, but they run without their class archives.")
    private boolean firstStart;

    @Option(names = "--no-patroni", description = "Leave out Patroni, which needs root and Debian packages.")
    private boolean noPatroni;

    @Mixin
    private DurationOptions durations = new DurationOptions(120, 300);

    @Mixin
    private BaselineOptions baselineOptions = new BaselineOptions();

    private IdleBenchmark() {}

    public static void main(String[] arguments) {
        execute(new IdleBenchmark(), arguments);
    }

    /**
     * A process under measurement.
     *
     * @param server the postmaster that the process has started, which is measured separately; empty if there is none
     */
    private record Subject(
            Installation installation, Part part, String name, ProcessHandle process, Optional<ProcessHandle> server) {

        Duration cpuTime() throws IOException {
            return CpuTime.withExitedChildren(process, server);
        }
    }

    @Override
    protected Optional<String> missingPrerequisite() {
        return noPatroni
                ? Optional.empty()
                : NetworkNamespace.unavailableReason().or(PatroniCluster::missingPrerequisite);
    }

    @Override
    protected BenchmarkResult measure(Path data) throws Exception {
        try (RunningQuickstart baseline = start(baselineOptions.build(), data.resolve("baseline"));
                RunningQuickstart current = start(Build.current(), data.resolve("current"));
                @Nullable
                        PatroniCluster patroni = noPatroni
                                ? null
                                : PatroniCluster.start(data.resolve("patroni"), PatroniCluster.Timings.TUNED)) {
            System.out.println("warming up for " + durations.warmUpSeconds() + " s");
            TimeUnit.SECONDS.sleep(durations.warmUpSeconds());
            List<Subject> subjects = new ArrayList<>(subjects(Installation.CURRENT, current));
            subjects.addAll(subjects(Installation.BASELINE, baseline));
            if (patroni != null) {
                for (String node : PatroniCluster.NODES) {
                    subjects.addAll(subjects(Installation.PATRONI, node, patroni.node(node)));
                }
            }
            System.out.println("measuring for " + durations.seconds() + " s");
            IdleSummary summary = new IdleSummary(measure(subjects));
            return new BenchmarkResult(
                    summary.table(), noPatroni ? List.of() : List.of(PatroniBaseline.version()), summary.resultLine());
        }
    }

    private RunningQuickstart start(Build build, Path data) throws IOException, InterruptedException {
        List<String> options =
                regions.map(count -> List.of("--regions", count.toString())).orElse(List.of());
        if (!firstStart) {
            try (RunningQuickstart first = RunningQuickstart.startFrom(build.home(), data, options)) {
                first.awaitClassArchives();
            }
        }
        RunningQuickstart quickstart = RunningQuickstart.startFrom(build.home(), data, options);
        try {
            quickstart.stopProcess(LedgerProcess.NAME);
            quickstart.databaseControl().awaitHealthy(TIMEOUT);
            quickstart.awaitClassArchives();
            return quickstart;
        } catch (IOException | InterruptedException | RuntimeException e) {
            quickstart.close();
            throw e;
        }
    }

    private static List<Subject> subjects(Installation installation, RunningQuickstart quickstart) throws IOException {
        List<Subject> subjects = new ArrayList<>();
        for (String name : quickstart.processes().keySet()) {
            Optional<Part> part = partOf(name);
            if (DatabaseNodes.names().contains(name)) {
                subjects.addAll(subjects(installation, name, quickstart.databaseNode(name)));
            } else if (part.isPresent()) {
                subjects.add(new Subject(
                        installation, part.get(), name, process(name, quickstart.pid(name)), Optional.empty()));
            }
        }
        return subjects;
    }

    private static Optional<Part> partOf(String process) {
        // In version 0.1, the process "services" runs the control services and the gateway.
        if (List.of(Services.CONTROL_PLANE, "services").contains(process)
                || Build.SERVICES.stream().anyMatch(process::startsWith)) {
            return Optional.of(Part.CONTROL);
        }
        if (process.startsWith("gateway")) {
            return Optional.of(Part.GATEWAY);
        }
        return process.equals(STORE) ? Optional.of(Part.STORE) : Optional.empty();
    }

    private static List<Subject> subjects(Installation installation, String name, DatabaseNode node)
            throws IOException {
        ProcessHandle server = process("the server of " + name, node.postmasterPid());
        return List.of(
                new Subject(
                        installation,
                        Part.AGENT,
                        name,
                        process(name, node.agent().get()),
                        Optional.of(server)),
                new Subject(installation, Part.POSTGRESQL, name, server, Optional.empty()));
    }

    private static ProcessHandle process(String name, Optional<Long> pid) throws IOException {
        return pid.flatMap(ProcessHandle::of).orElseThrow(() -> new IOException(name + " is not running"));
    }

    /** Fails if a process exits, because an installation that restarts one is not idle. */
    private List<Usage> measure(List<Subject> subjects) throws IOException, InterruptedException {
        List<Duration> before = new ArrayList<>();
        List<Long> startedAt = new ArrayList<>();
        for (Subject subject : subjects) {
            before.add(subject.cpuTime());
            startedAt.add(System.nanoTime());
        }
        TimeUnit.SECONDS.sleep(durations.seconds());
        List<Usage> usage = new ArrayList<>();
        for (int index = 0; index < subjects.size(); index++) {
            Subject subject = subjects.get(index);
            Duration used = subject.cpuTime().minus(before.get(index));
            usage.add(new Usage(
                    subject.installation(),
                    subject.part(),
                    subject.name(),
                    1000.0 * used.toNanos() / (System.nanoTime() - startedAt.get(index)),
                    ResidentMemory.of(subject.process())));
        }
        return usage;
    }
}
