package dev.holdfast.quickstart.service;

import dev.holdfast.quickstart.data.Digest;
import dev.holdfast.quickstart.data.FileTree;
import dev.holdfast.quickstart.data.QuickstartDirectory;
import dev.holdfast.quickstart.process.Jvm;
import dev.holdfast.quickstart.process.ProcessDefinition;
import dev.holdfast.quickstart.process.ProcessFailedException;
import dev.holdfast.quickstart.process.ProcessSupervisor;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/**
 * Speeds up service startup with an extracted jar and an AOT cache (JEP 514) of the classes that a training run loaded
 * and linked. Caches are created once per build, in the {@code target} directory. A service whose cache cannot be
 * created starts more slowly from its original jar.
 */
public final class AotCaches {

    /** Many times the normal duration, so that only a run that hangs times out. */
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** Each run loads a service and dumps its classes, which takes one CPU and up to a gigabyte of memory. */
    private static final int PARALLELISM = 2;

    private final Path home;
    private final QuickstartDirectory data;
    private final ProcessSupervisor supervisor;
    private final Consumer<String> progress;

    /** The services whose cache matches the current build. */
    private final Set<String> prepared = ConcurrentHashMap.newKeySet();

    /** {@code home} is the root of the repository. The supervisor runs the processes that create the caches. */
    public AotCaches(Path home, QuickstartDirectory data, ProcessSupervisor supervisor, Consumer<String> progress) {
        this.home = home;
        this.data = data;
        this.supervisor = supervisor;
        this.progress = progress;
    }

    /**
     * A training run.
     *
     * @param options of the JVM; the cache works only with the same garbage collector
     * @param environment with which the service can start
     */
    public record TrainingRun(String service, List<String> options, Map<String, String> environment) {}

    /** Creates the caches that are missing or belong to another build. */
    public void prepare(List<TrainingRun> trainingRuns) throws InterruptedException {
        try (ExecutorService workers = Executors.newFixedThreadPool(
                PARALLELISM, Thread.ofPlatform().daemon().name("aot-", 0).factory())) {
            List<Future<?>> results = new ArrayList<>();
            for (TrainingRun training : trainingRuns) {
                results.add(workers.submit(() -> prepareIfStale(training)));
            }
            for (Future<?> result : results) {
                result.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
    }

    /** Returns the last arguments of the command that starts the service. */
    public List<String> launchArguments(String service) {
        if (prepared.contains(service)) {
            // The JVM ignores parts of the cache that it cannot use, so suppress those warnings.
            return List.of(
                    "-XX:AOTCache=" + cacheFile(service),
                    "-Xlog:aot*=error",
                    "-jar",
                    extractedJar(service).toString());
        }
        return List.of("-jar", Services.jar(home, service).toString());
    }

    private void prepareIfStale(TrainingRun training) {
        String service = training.service();
        try {
            // Two quickstarts may start from the same build at the same time.
            try (FileChannel file = FileChannel.open(
                            Files.createDirectories(cacheDirectory(service).getParent())
                                    .resolve(service + ".lock"),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.WRITE);
                    FileLock _ = file.lock()) {
                String fingerprint = fingerprint(service, training.options());
                if (!Files.exists(markerFile(service))
                        || !Files.readString(markerFile(service)).equals(fingerprint)) {
                    createCache(training, fingerprint);
                }
                prepared.add(service);
            }
        } catch (IOException | ProcessFailedException e) {
            progress.accept(service + " will start more slowly, without an AOT cache: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Writes the marker last, so that an incomplete cache is recreated. */
    private void createCache(TrainingRun training, String fingerprint)
            throws IOException, InterruptedException, ProcessFailedException {
        String service = training.service();
        progress.accept("creating the AOT cache of " + service + " (once per build)");
        FileTree.delete(cacheDirectory(service));
        List<String> extract = List.of(
                Jvm.executable(),
                "-Djarmode=tools",
                "-jar",
                Services.jar(home, service).toString(),
                "extract",
                "--destination",
                cacheDirectory(service).toString());
        run(service, extract, Map.of());
        List<String> trainingCommand = new ArrayList<>(List.of(Jvm.executable()));
        trainingCommand.addAll(training.options());
        trainingCommand.addAll(List.of("-XX:AOTCacheOutput=" + cacheFile(service), exitOption(service)));
        trainingCommand.addAll(List.of("-jar", extractedJar(service).toString()));
        run(service, trainingCommand, training.environment());
        if (!Files.exists(cacheFile(service))) {
            throw new IOException("the training run produced no cache; see " + logFile(service));
        }
        Files.writeString(markerFile(service), fingerprint);
    }

    /**
     * Returns the option that ends the training run. A gateway runs until it has served its warm-up requests, because
     * real traffic arrives as soon as it starts, and the cache then has the classes that it needs.
     */
    private static String exitOption(String service) {
        return service.equals(Services.GATEWAY)
                ? "-Dholdfast.gateway.exit-after-start=true"
                : "-Dspring.context.exit=onRefresh";
    }

    private void run(String service, List<String> command, Map<String, String> environment)
            throws IOException, InterruptedException, ProcessFailedException {
        supervisor.runToCompletion(
                ProcessDefinition.oneShot(service + "-preparation", command, environment, logFile(service)), TIMEOUT);
    }

    /** Returns a text that changes with the JDK, the options or the classes. */
    private String fingerprint(String service, List<String> options) throws IOException {
        return System.getProperty("java.vm.version") + " " + Jvm.executable() + " " + options + " "
                + Digest.ofEntries(Services.jar(home, service));
    }

    private Path cacheDirectory(String service) {
        return Services.jar(home, service).resolveSibling("quickstart").resolve(service);
    }

    private Path extractedJar(String service) {
        return cacheDirectory(service).resolve(Services.jar(home, service).getFileName());
    }

    private Path cacheFile(String service) {
        return cacheDirectory(service).resolve(service + ".aot");
    }

    private Path markerFile(String service) {
        return cacheDirectory(service).resolve("made-of.txt");
    }

    private Path logFile(String service) {
        return data.logFile(service + "-preparation");
    }
}
