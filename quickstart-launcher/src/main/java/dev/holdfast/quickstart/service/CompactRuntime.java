package dev.holdfast.quickstart.service;

import dev.holdfast.quickstart.data.QuickstartDirectory;
import dev.holdfast.quickstart.process.Jvm;
import dev.holdfast.quickstart.process.ProcessFailedException;
import dev.holdfast.quickstart.process.ProcessSupervisor;
import dev.holdfast.quickstart.service.ClassCache.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * The commands of the default topology, which run from a {@link ClassCache} in the data directory. The first start
 * records the classes for the archives, so that it does not wait for a training run.
 */
public final class CompactRuntime {

    /** The gateway is first, so that all of its contexts find its {@code application.yaml} at the default location. */
    static final List<String> COMBINED = List.of(Services.GATEWAY, Services.REGION, Services.HEALTH, Services.FAILOVER);

    /** Relative to the data directory, which is the working directory of every process. */
    private static final String DIRECTORY = "runtime";

    /** Command prefix. Linux schedules autogroups before their processes, so nice alone is not enough. */
    private static final List<String> LOW_PRIORITY =
            List.of("/bin/sh", "-c", "{ echo 10 > /proc/self/autogroup; } 2> /dev/null; exec nice -n 10 \"$@\"", "sh");

    private static final List<String> JVM_OPTIONS = List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:+UnlockDiagnosticVMOptions",
            // The classes come from the local build.
            "-XX:-BytecodeVerificationRemote",
            // Relocating an archive would give each process a private copy of its pages.
            "-XX:ArchiveRelocationMode=0");

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final QuickstartDirectory data;
    private final ClassCache cache;
    private final boolean caches;

    /** Programs that were started without an archive and record their classes. */
    private final List<Program> recording = new ArrayList<>();

    private CompactRuntime(QuickstartDirectory data, ClassCache cache, boolean caches) {
        this.data = data;
        this.cache = cache;
        this.caches = caches;
    }

    /**
     * Extracts the services, unless the data directory already has them for this build and JDK.
     *
     * @param home the root of the repository
     * @param caches whether CDS archives are used and created
     * @throws IOException if a jar of the build is missing or unreadable, or the extracted files cannot be written or
     *     read. The next call repeats an incomplete extraction
     */
    public static CompactRuntime prepare(Path home, QuickstartDirectory data, boolean caches) throws IOException {
        List<Path> services = Stream.concat(COMBINED.stream(), Stream.of(Services.AGENT))
                .map(module -> Services.jar(home, module))
                .toList();
        List<Path> launcher = List.of(Services.jar(home, Services.LAUNCHER));
        return new CompactRuntime(
                data, ClassCache.open(data.root(), Path.of(DIRECTORY), services, launcher, JVM_OPTIONS), caches);
    }

    /** Adds the settings that keep a service from picking up what the others put on the shared class path. */
    CombinedServices.Service toIsolatedService(String module, Map<String, Object> settings) {
        ExtractedService service = extractedService(module);
        Map<String, Object> isolated = new HashMap<>(settings);
        if (!module.equals(COMBINED.getFirst())) {
            isolated.put(
                    "spring.config.location",
                    "jar:file:" + cache.path(module + ".jar") + "!/application.yaml,optional:file:./");
            isolated.put(
                    "spring.autoconfigure.exclude",
                    COMBINED.stream()
                            .flatMap(other -> extractedService(other).autoConfigurations().stream())
                            .filter(name -> !service.autoConfigurations().contains(name))
                            .distinct()
                            .collect(Collectors.joining(",")));
        }
        isolated.put("management.metrics.use-global-registry", false);
        isolated.put("logging.structured.ecs.service.name", Services.COMBINED);
        return new CombinedServices.Service(module, service.mainClass(), isolated);
    }

    /**
     * Returns the environment variables of {@link #combinedCommand}.
     *
     * @param settings the Spring properties of each service by module name, in start order
     */
    public Map<String, String> combinedEnvironment(SequencedMap<String, Map<String, Object>> settings) {
        List<CombinedServices.Service> isolated = new ArrayList<>();
        settings.forEach((module, properties) -> isolated.add(toIsolatedService(module, properties)));
        return Map.of(CombinedServices.VARIABLE, JSON.writeValueAsString(isolated));
    }

    /** Returns the command that runs the four services. Its working directory must be the data directory. */
    public List<String> combinedCommand() {
        List<String> jars = Stream.concat(
                        COMBINED.stream().flatMap(module -> extractedService(module).jars().stream()),
                        Stream.of(Services.LAUNCHER + ".jar"))
                .distinct()
                .toList();
        return command(
                new Program(Services.COMBINED, jars, CombinedServices.class.getName()),
                Stream.concat(Jvm.options("control").stream(), Stream.of("-Xms192m", "-Xmn48m", "-Xmx512m"))
                        .toList());
    }

    /** Returns the command that runs an agent. Its working directory must be the data directory. */
    public List<String> agentCommand() {
        ExtractedService agent = extractedService(Services.AGENT);
        return command(new Program(Services.AGENT, agent.jars(), agent.mainClass()), Jvm.options("agent"));
    }

    private static List<String> java() {
        return Stream.of(List.of(Jvm.executable()), Jvm.COMMON_OPTIONS, JVM_OPTIONS)
                .flatMap(List::stream)
                .toList();
    }

    private List<String> command(Program program, List<String> options) {
        List<String> command = new ArrayList<>(java());
        command.addAll(options);
        // Avoids a full collection each time class loading outgrows the metaspace.
        command.add("-XX:MetaspaceSize=256m");
        command.add("-Dspring.backgroundpreinitializer.ignore=true");
        if (caches && cache.hasArchive(program)) {
            command.addAll(cache.archivedArguments(program));
        } else if (caches && !recording.contains(program)) {
            recording.add(program);
            command.addAll(cache.recordingArguments(program));
        } else {
            command.addAll(cache.plainArguments(program));
        }
        return command;
    }

    /**
     * Dumps the missing archives at low priority, for the next start. Call it once the processes are ready.
     *
     * @throws IOException if a class list cannot be read or written, a dump cannot be started, or its archive cannot be
     *     renamed
     * @throws InterruptedException if interrupted during a dump, which is killed
     * @throws ProcessFailedException if a dump fails or the quickstart is stopped first; no partial archive is used
     */
    public void dumpArchives(ProcessSupervisor supervisor)
            throws IOException, InterruptedException, ProcessFailedException {
        for (Program program : recording.reversed()) {
            cache.dump(
                    program,
                    Stream.concat(LOW_PRIORITY.stream(), java().stream()).toList(),
                    supervisor,
                    data);
        }
    }

    private ExtractedService extractedService(String module) {
        return cache.service(module + ".jar");
    }
}
