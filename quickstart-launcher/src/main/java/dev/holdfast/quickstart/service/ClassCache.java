package dev.holdfast.quickstart.service;

import static java.nio.charset.StandardCharsets.UTF_8;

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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipFile;
import org.apache.commons.io.FileUtils;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * A directory with the extracted jars of one build, and a class data sharing (CDS) archive for each program that runs
 * from them. An archive is dumped from the list of classes that an earlier run of the program loaded. See "Application
 * Class Data Sharing" in the manual of the {@code java} command.
 */
final class ClassCache {

    /** Many times the normal duration, so that only a dump that hangs times out. */
    private static final Duration DUMP_TIMEOUT = Duration.ofMinutes(10);

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final Path location;
    private final Path directory;
    private final Map<String, ExtractedService> services;

    /** @param jars file names in the cache, in class path order */
    record Program(String name, List<String> jars, String mainClass) {}

    private ClassCache(Path location, Path directory, Map<String, ExtractedService> services) {
        this.location = location;
        this.directory = directory;
        this.services = services;
    }

    /**
     * Opens a cache. Unless it was made from the same jars, options and JDK, it is emptied and the jars are extracted.
     *
     * @param location the directory as commands name it; absolute, or relative to {@code workingDirectory}
     * @param executables executable Spring Boot jars
     * @param options the options of the JVM that the archives depend on
     * @throws IOException if a jar cannot be read or the directory cannot be written
     */
    static ClassCache open(Path workingDirectory, Path location, List<Path> executables, List<String> options)
            throws IOException {
        StringBuilder build = new StringBuilder(Runtime.version() + " " + Jvm.executable() + " " + options);
        for (Path jar : executables) {
            build.append(' ').append(checksum(jar));
        }
        Path directory = workingDirectory.resolve(location);
        Path marker = directory.resolve("build.txt");
        Path index = directory.resolve("services.json");
        if (!Files.exists(marker) || !Files.readString(marker).contentEquals(build)) {
            Files.deleteIfExists(marker);
            FileUtils.deleteDirectory(directory.toFile());
            Files.createDirectories(directory);

            Map<String, ExtractedService> extracted = new HashMap<>();
            for (Path jar : executables) {
                extracted.put(jar.getFileName().toString(), ExtractedService.extract(jar, directory));
            }
            OwnerOnlyFile.write(index, JSON.writeValueAsString(extracted));
            // Written last, so that an incomplete cache is recreated.
            OwnerOnlyFile.write(marker, build.toString());
        }
        return new ClassCache(
                location,
                directory,
                JSON.readValue(Files.readString(index), new TypeReference<Map<String, ExtractedService>>() {}));
    }

    /** Reads only the jar's central directory, so it is fast. */
    private static String checksum(Path file) throws IOException {
        CRC32 contents = new CRC32();
        try (ZipFile jar = new ZipFile(file.toFile())) {
            jar.stream()
                    .forEach(entry ->
                            contents.update((entry.getName() + entry.getCrc() + entry.getSize()).getBytes(UTF_8)));
        }
        return Long.toHexString(contents.getValue());
    }

    /** Returns the service that was extracted from the executable jar with this file name. */
    ExtractedService service(String jar) {
        return Objects.requireNonNull(services.get(jar), jar);
    }

    /** Returns the path by which a command refers to a file in the cache. */
    String path(String file) {
        return location.resolve(file).toString();
    }

    boolean hasArchive(Program program) {
        return Files.exists(directory.resolve(program.name() + ".jsa"));
    }

    /** Returns the last arguments of a command that runs the program from its archive. */
    List<String> archivedArguments(Program program) {
        return withOption("-XX:SharedArchiveFile=" + path(program.name() + ".jsa"), program);
    }

    /** Returns the last arguments of a command that runs the program and records its classes for {@link #dump}. */
    List<String> recordingArguments(Program program) {
        return withOption("-XX:DumpLoadedClassList=" + path(program.name() + ".loaded"), program);
    }

    /** Returns the last arguments of a command that runs the program without an archive. */
    List<String> plainArguments(Program program) {
        return List.of("-cp", classPath(program), program.mainClass());
    }

    private List<String> withOption(String option, Program program) {
        return Stream.concat(Stream.of(option), plainArguments(program).stream())
                .toList();
    }

    private String classPath(Program program) {
        return program.jars().stream().map(this::path).collect(Collectors.joining(File.pathSeparator));
    }

    /**
     * Dumps the archive from the classes that the program has recorded so far.
     *
     * @param java the command that starts a JVM with the garbage collector and object layout of the program
     * @throws ProcessFailedException if the dump fails or the supervisor is stopped first; no partial archive is used
     */
    void dump(Program program, List<String> java, ProcessSupervisor supervisor, QuickstartDirectory data)
            throws IOException, InterruptedException, ProcessFailedException {
        // A running process still appends to its list, so the last line may be incomplete.
        String loaded = Files.readString(directory.resolve(program.name() + ".loaded"));
        String classList = program.name() + ".classlist";
        Files.writeString(directory.resolve(classList), loaded.substring(0, loaded.lastIndexOf('\n') + 1));
        String draft = program.name() + ".jsa.new";
        List<String> command = new ArrayList<>(java);
        // JDK 25 dumps with the interpreter alone by default, which takes twice as long.
        command.addAll(List.of("-Xmixed", "-XX:TieredStopAtLevel=1", "-XX:+AOTClassLinking"));
        command.addAll(List.of("-Xshare:dump", "-Xmx256m", "-Xmn16m", "-XX:SharedClassListFile=" + path(classList)));
        command.addAll(List.of("-XX:SharedArchiveFile=" + path(draft), "-cp", classPath(program)));
        String name = program.name() + "-archive";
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
        Files.move(
                directory.resolve(draft), directory.resolve(program.name() + ".jsa"), StandardCopyOption.ATOMIC_MOVE);
    }
}
