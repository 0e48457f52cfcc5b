package dev.holdfast.quickstart.service;

import dev.holdfast.quickstart.data.Digest;
import dev.holdfast.quickstart.data.FileTree;
import dev.holdfast.quickstart.data.OwnerOnlyFile;
import dev.holdfast.quickstart.data.QuickstartDirectory;
import dev.holdfast.quickstart.process.Jvm;
import dev.holdfast.quickstart.process.ProcessDefinition;
import dev.holdfast.quickstart.process.ProcessFailedException;
import dev.holdfast.quickstart.process.ProcessSupervisor;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * The class paths and class data sharing (CDS) archives of the default topology, kept in the data directory.
 *
 * <p>Unlike an AOT cache, a CDS archive needs no training run: it is dumped from the list of classes that the first
 * start loaded. See "Application Class Data Sharing" in the manual of the {@code java} command.
 */
public final class CompactRuntime {

    /** The gateway is first, so that all of its contexts find its {@code application.yaml} at the default location. */
    static final List<String> COMBINED = List.of(Services.GATEWAY, Services.REGION, Services.HEALTH, Services.FAILOVER);

    /** Relative to the data directory, which is the working directory of every process. */
    private static final String DIRECTORY = "runtime";

    private static final Duration DUMP_TIMEOUT = Duration.ofMinutes(10);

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
    private final Map<String, ExtractedService> services;
    private final boolean caches;

    /** Programs that were started without an archive and record their classes. */
    private final List<String> recording = new ArrayList<>();

    private CompactRuntime(QuickstartDirectory data, Map<String, ExtractedService> services, boolean caches) {
        this.data = data;
        this.services = services;
        this.caches = caches;
    }

    /**
     * Extracts the services, unless the data directory already has them for this build and JDK.
     *
     * @param home the root of the repository
     * @param caches whether CDS archives are used and created
     */
    public static CompactRuntime prepare(Path home, QuickstartDirectory data, boolean caches) throws IOException {
        List<String> modules =
                Stream.concat(COMBINED.stream(), Stream.of(Services.AGENT)).toList();
        Path launcher = Services.jar(home, Services.LAUNCHER);
        StringBuilder build = new StringBuilder(Runtime.version() + " " + Jvm.executable());
        build.append(' ').append(Digest.ofEntries(launcher));
        for (String module : modules) {
            build.append(' ').append(Digest.ofEntries(Services.jar(home, module)));
        }
        Path directory = data.file(DIRECTORY);
        Path marker = directory.resolve("build.txt");
        Path index = directory.resolve("services.json");
        if (!Files.exists(marker) || !Files.readString(marker).contentEquals(build)) {
            Files.deleteIfExists(marker);
            FileTree.delete(directory);
            Files.createDirectories(directory);
            Files.copy(launcher, directory.resolve(launcher.getFileName()));
            Map<String, ExtractedService> extracted = new HashMap<>();
            for (String module : modules) {
                extracted.put(module, ExtractedService.extract(Services.jar(home, module), directory));
            }
            OwnerOnlyFile.write(index, JSON.writeValueAsString(extracted));
            OwnerOnlyFile.write(marker, build.toString());
        }
        return new CompactRuntime(
                data,
                JSON.readValue(Files.readString(index), new TypeReference<Map<String, ExtractedService>>() {}),
                caches);
    }

    /** Adds the settings that keep a service from picking up what the others put on the shared class path. */
    CombinedServices.Service toIsolatedService(String module, Map<String, Object> settings) {
        ExtractedService service = extractedService(module);
        Map<String, Object> isolated = new HashMap<>(settings);
        if (!module.equals(COMBINED.getFirst())) {
            isolated.put(
                    "spring.config.location",
                    "jar:file:" + path(module + ".jar") + "!/application.yaml,optional:file:./");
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
        return command(Services.COMBINED, List.of("-Xms192m", "-Xmn48m", "-Xmx512m"), CombinedServices.class.getName());
    }

    /** Returns the command that runs an agent. Its working directory must be the data directory. */
    public List<String> agentCommand() {
        return command(
                Services.AGENT,
                Services.AGENT_OPTIONS,
                extractedService(Services.AGENT).mainClass());
    }

    private List<String> command(String program, List<String> options, String mainClass) {
        List<String> command = new ArrayList<>(List.of(Jvm.executable()));
        command.addAll(Jvm.COMMON_OPTIONS);
        command.addAll(JVM_OPTIONS);
        command.addAll(options);
        // Avoids a full collection each time class loading outgrows the metaspace.
        command.add("-XX:MetaspaceSize=256m");
        command.add("-Dspring.backgroundpreinitializer.ignore=true");
        if (caches && Files.exists(data.file(path(program + ".jsa")))) {
            command.add("-XX:SharedArchiveFile=" + path(program + ".jsa"));
        } else if (caches && !recording.contains(program)) {
            recording.add(program);
            command.add("-XX:DumpLoadedClassList=" + path(program + ".loaded"));
        }
        command.addAll(List.of("-cp", classPath(program), mainClass));
        return command;
    }

    /**
     * Dumps the missing archives at low priority, for the next start. Call it once the processes are ready.
     *
     * @throws ProcessFailedException if a dump fails or the quickstart is stopped first; no partial archive is used
     */
    public void dumpArchives(ProcessSupervisor supervisor)
            throws IOException, InterruptedException, ProcessFailedException {
        for (String program : recording.reversed()) {
            // The process still appends to its list, so the last line may be incomplete.
            String loaded = Files.readString(data.file(path(program + ".loaded")));
            String classList = path(program + ".classlist");
            Files.writeString(data.file(classList), loaded.substring(0, loaded.lastIndexOf('\n') + 1));
            String draft = path(program + ".jsa.new");
            List<String> command = new ArrayList<>(LOW_PRIORITY);
            command.add(Jvm.executable());
            command.addAll(Jvm.COMMON_OPTIONS);
            command.addAll(JVM_OPTIONS);
            // JDK 25 dumps with the interpreter alone by default, which takes twice as long.
            command.add("-Xmixed");
            command.add("-XX:+AOTClassLinking");
            command.addAll(List.of("-Xshare:dump", "-Xmx256m", "-Xmn16m", "-XX:SharedClassListFile=" + classList));
            command.addAll(List.of("-XX:SharedArchiveFile=" + draft, "-cp", classPath(program)));
            String name = program + "-archive";
            // A dumping JVM does not exit on SIGTERM.
            ProcessDefinition dump = new ProcessDefinition(
                    name,
                    ProcessDefinition.NO_PORT,
                    command,
                    Map.of(),
                    data.logFile(name),
                    () -> true,
                    false,
                    "KILL",
                    Duration.ofSeconds(5));
            supervisor.runToCompletion(dump, DUMP_TIMEOUT);
            Files.move(data.file(draft), data.file(path(program + ".jsa")), StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private String classPath(String program) {
        Stream<String> jars = program.equals(Services.COMBINED)
                ? Stream.concat(
                        COMBINED.stream().flatMap(module -> extractedService(module).jars().stream()),
                        Stream.of(Services.LAUNCHER + ".jar"))
                : extractedService(program).jars().stream();
        return jars.distinct().map(CompactRuntime::path).collect(Collectors.joining(File.pathSeparator));
    }

    private ExtractedService extractedService(String module) {
        return Objects.requireNonNull(services.get(module), module);
    }

    private static String path(String file) {
        return DIRECTORY + "/" + file;
    }
}
