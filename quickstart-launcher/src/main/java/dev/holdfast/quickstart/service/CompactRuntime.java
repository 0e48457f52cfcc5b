package dev.holdfast.quickstart.service;

import dev.holdfast.quickstart.data.OwnerOnlyFile;
import dev.holdfast.quickstart.data.QuickstartDirectory;
import dev.holdfast.quickstart.process.Jvm;
import dev.holdfast.quickstart.process.ProcessFailedException;
import dev.holdfast.quickstart.process.ProcessSupervisor;
import dev.holdfast.quickstart.service.ClassCache.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * The commands of the default topology, which run from a {@link ClassCache} in the data directory. The first start
 * records the classes for the archives, so that it does not wait for a training run.
 */
public final class CompactRuntime {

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
        List<Path> services = Stream.of(Services.CONTROL_PLANE, Services.GATEWAY, Services.AGENT)
                .map(module -> Services.jar(home, module))
                .toList();
        return new CompactRuntime(
                data, ClassCache.open(data.root(), Path.of(DIRECTORY), services, JVM_OPTIONS), caches);
    }

    /**
     * Writes the settings of the control services to a file in the data directory that only the user can read, and returns
     * the command that runs them. Like those of the other commands, its working directory must be the data directory.
     *
     * @param process names the file
     * @param settings the Spring properties of each service, by its name
     * @throws IOException if the file cannot be written
     */
    public List<String> controlPlaneCommand(String process, Map<String, Map<String, Object>> settings)
            throws IOException {
        StringJoiner documents = new StringJoiner("\n---\n");
        settings.forEach((service, properties) -> {
            Map<String, Object> document = new TreeMap<>(properties);
            document.put("spring.config.activate.on-profile", service);
            documents.add(JSON.writeValueAsString(document));
        });
        String file = process + ".yaml";
        OwnerOnlyFile.write(data.file(file), documents.toString());
        List<String> command = command(Services.CONTROL_PLANE, "control", "-Xmx512m");
        command.add("--spring.config.additional-location=" + file);
        return command;
    }

    /** Returns the command that runs a gateway without its warm-up. */
    public List<String> gatewayCommand() {
        return command(Services.GATEWAY, "gateway", "-Xms48m", "-Xmx512m", "-Dholdfast.gateway.warm-up-duration=0s");
    }

    /** Returns the command that runs an agent. */
    public List<String> agentCommand() {
        return command(Services.AGENT, "agent");
    }

    private static List<String> java() {
        return Stream.of(List.of(Jvm.executable()), Jvm.COMMON_OPTIONS, JVM_OPTIONS)
                .flatMap(List::stream)
                .toList();
    }

    private List<String> command(String module, String optionsFile, String... options) {
        ExtractedService service = cache.service(module + ".jar");
        Program program = new Program(module, service.jars(), service.mainClass());
        List<String> command = new ArrayList<>(java());
        command.addAll(Jvm.options(optionsFile));
        command.addAll(List.of(options));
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
}
