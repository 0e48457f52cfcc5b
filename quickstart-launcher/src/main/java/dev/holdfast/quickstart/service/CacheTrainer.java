package dev.holdfast.quickstart.service;

import dev.holdfast.quickstart.data.QuickstartDirectory;
import dev.holdfast.quickstart.process.Jvm;
import dev.holdfast.quickstart.process.ProcessDefinition;
import dev.holdfast.quickstart.process.ProcessFailedException;
import dev.holdfast.quickstart.process.ProcessSupervisor;
import dev.holdfast.quickstart.service.ClassCache.Program;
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
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Creates a {@link ClassCache} for each service that runs in its own process, from the classes that a training run
 * loaded. Caches are created once per build, in the {@code target} directory. A service whose cache cannot be created
 * starts more slowly from its original jar.
 */
public final class CacheTrainer {

    /** Many times the normal duration, so that only a run that hangs times out. */
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** Each run loads a service and dumps its classes, which takes one CPU and up to a gigabyte of memory. */
    private static final int PARALLELISM = 2;

    private final Path home;
    private final QuickstartDirectory data;
    private final ProcessSupervisor supervisor;
    private final Consumer<String> progress;

    /** The launch arguments of the services whose cache matches the current build. */
    private final Map<String, List<String>> prepared = new ConcurrentHashMap<>();

    /** {@code home} is the root of the repository. The supervisor runs the processes that create the caches. */
    public CacheTrainer(Path home, QuickstartDirectory data, ProcessSupervisor supervisor, Consumer<String> progress) {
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

    /**
     * Creates the caches that are missing or belong to another build.
     *
     * @throws InterruptedException if interrupted while waiting for the training runs. A cache that cannot be created
     *     is only reported
     */
    public void prepare(List<TrainingRun> trainingRuns) throws InterruptedException {
        try (ExecutorService workers = Executors.newFixedThreadPool(
                PARALLELISM, Thread.ofPlatform().daemon().name("training-", 0).factory())) {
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
        return prepared.getOrDefault(
                service, List.of("-jar", Services.jar(home, service).toString()));
    }

    private void prepareIfStale(TrainingRun training) {
        String service = training.service();
        Path jar = Services.jar(home, service).toAbsolutePath();
        Path caches = jar.resolveSibling("quickstart");
        // Two quickstarts may start from the same build at the same time.
        try (FileChannel file = FileChannel.open(
                        Files.createDirectories(caches).resolve(service + ".lock"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE);
                FileLock _ = file.lock()) {
            ClassCache cache = ClassCache.open(data.root(), caches.resolve(service), List.of(jar), training.options());
            ExtractedService extracted = cache.service(jar.getFileName().toString());
            Program program = new Program(service, extracted.jars(), extracted.mainClass());
            if (!cache.hasArchive(program)) {
                createArchive(training, cache, program);
            }
            prepared.put(service, cache.archivedArguments(program));
        } catch (IOException | ProcessFailedException e) {
            progress.accept(service + " will start more slowly, without a class archive: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void createArchive(TrainingRun training, ClassCache cache, Program program)
            throws IOException, InterruptedException, ProcessFailedException {
        progress.accept("creating the class archive of " + training.service() + " (once per build)");
        List<String> java = Stream.concat(Stream.of(Jvm.executable()), training.options().stream())
                .toList();
        List<String> command = new ArrayList<>(java);
        command.add(exitOption(training.service()));
        command.addAll(cache.recordingArguments(program));
        String name = training.service() + "-preparation";
        supervisor.runToCompletion(
                ProcessDefinition.oneShot(name, command, training.environment(), data.logFile(name)), TIMEOUT);
        cache.dump(program, java, supervisor, data);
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
}
