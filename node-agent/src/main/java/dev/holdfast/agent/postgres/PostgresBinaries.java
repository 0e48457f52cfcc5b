package dev.holdfast.agent.postgres;

import dev.holdfast.agent.process.UnprivilegedUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs the binaries of one PostgreSQL version. Only {@code postgres} and {@code initdb} are required. */
public final class PostgresBinaries {

    /** The locations that Debian and Red Hat use, with one directory per version. */
    private static final List<Path> STANDARD_LOCATIONS = List.of(Path.of("/usr/lib/postgresql"), Path.of("/usr"));

    private static final Pattern VERSION = Pattern.compile("\\(PostgreSQL\\) (\\d+)");

    private static final Pattern DIRECTORY_VERSION = Pattern.compile("(?:pgsql-)?(\\d+)");

    /** Other variables are inherited, because {@code archive_command} may need them. */
    private static final Pattern AGENT_VARIABLES = Pattern.compile(
            "(HOLDFAST_|SPRING_|XDG_|SUDO_).*|PG(HOST|PORT|USER|PASS|SERVICE|OPTIONS|SSL|REQUIRE|APPNAME|DATABASE|TARGET).*");

    private static final int MIN_VERSION = 14;

    private static final int MAX_VERSION = 18;

    private static final Duration VERSION_TIMEOUT = Duration.ofSeconds(10);

    private static final int MAX_QUOTED = 2_000;

    /** This and higher exit codes mean that a program could not be run or was killed. */
    private static final int FIRST_ABNORMAL_EXIT_CODE = 126;

    private final Path binDir;
    private final UnprivilegedUser user;

    public PostgresBinaries(Path binDir, UnprivilegedUser user) {
        this.binDir = binDir;
        this.user = user;
    }

    /** Creates an empty directory that belongs to the user that runs the binaries. */
    public void createDirectory(Path path) throws PostgresException {
        try {
            user.createDirectory(path);
        } catch (IOException e) {
            throw new PostgresException("Cannot create directory " + path + ": " + e, e);
        }
    }

    /** Returns the bin directory of the newest version in the standard locations, or empty if there is none. */
    public static Optional<Path> findNewestBinDir() throws IOException {
        NavigableMap<Integer, Path> found = new TreeMap<>();
        for (Path location : STANDARD_LOCATIONS) {
            if (Files.isDirectory(location)) {
                try (Stream<Path> versions = Files.list(location)) {
                    versions.filter(version -> directoryVersion(version) > 0)
                            .filter(version -> Files.isExecutable(version.resolve("bin/postgres")))
                            .forEach(version -> found.put(directoryVersion(version), version.resolve("bin")));
                }
            }
        }
        return Optional.ofNullable(found.lastEntry()).map(Map.Entry::getValue);
    }

    /** Returns a builder without the agent's own settings and secrets, and without libpq defaults that would redirect a connection. */
    public static ProcessBuilder processBuilder(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().removeIf(AGENT_VARIABLES.asMatchPredicate());
        return builder;
    }

    public boolean has(String program) {
        return Files.isExecutable(binDir.resolve(program));
    }

    /** Returns the full command that runs the program as an unprivileged user. */
    public List<String> commandLine(String program, List<String> arguments) throws PostgresException {
        List<String> command = new ArrayList<>(List.of(binDir.resolve(program).toString()));
        command.addAll(arguments);
        return withUserPrefix(command);
    }

    /** Returns the major version. Fails for an unsupported one, whose file formats the agent may misread. */
    public int majorVersion() throws PostgresException, InterruptedException {
        Matcher matcher = VERSION.matcher(run("postgres", List.of("--version"), Map.of(), VERSION_TIMEOUT));
        if (!matcher.find()) {
            throw new PostgresException("Cannot determine the version of " + binDir.resolve("postgres"));
        }
        int version = Integer.parseInt(matcher.group(1));
        if (version < MIN_VERSION || version > MAX_VERSION) {
            throw new PostgresException("This agent supports PostgreSQL " + MIN_VERSION + " to " + MAX_VERSION
                    + ", but " + binDir + " has version " + version);
        }
        return version;
    }

    /** Runs a program to completion and returns its output. On failure, the exception includes the output. */
    public String run(String program, List<String> arguments, Map<String, String> environment, Duration timeout)
            throws PostgresException, InterruptedException {
        return run(commandLine(program, arguments), environment, Optional.empty(), timeout);
    }

    /** Runs a program that may reject its arguments. Returns its output if it did, or empty on success. */
    public Optional<String> runForError(String program, List<String> arguments, Duration timeout)
            throws PostgresException, InterruptedException {
        List<String> command = commandLine(program, arguments);
        ProcessResult result = execute(command, Map.of(), Optional.empty(), timeout);
        if (result.exitCode() >= FIRST_ABNORMAL_EXIT_CODE) {
            throw new PostgresException(command + " failed: " + result.output());
        }
        return result.exitCode() == 0 ? Optional.empty() : Optional.of(result.output());
    }

    /** Runs a system command in the same way and as the same user. */
    public String runSystemCommand(List<String> command, Duration timeout)
            throws PostgresException, InterruptedException {
        return run(withUserPrefix(command), Map.of(), Optional.empty(), timeout);
    }

    /** Like {@link #runSystemCommand}, in the given working directory. */
    public String runIn(Path directory, List<String> command, Duration timeout)
            throws PostgresException, InterruptedException {
        return run(withUserPrefix(command), Map.of(), Optional.of(directory), timeout);
    }

    /** Returns the command with the prefix that runs it as the user of PostgreSQL. */
    public List<String> withUserPrefix(List<String> command) throws PostgresException {
        try {
            List<String> fullCommand = new ArrayList<>(user.commandPrefix());
            fullCommand.addAll(command);
            return fullCommand;
        } catch (IOException e) {
            throw new PostgresException("Cannot determine the user that runs PostgreSQL: " + e, e);
        }
    }

    private static String run(
            List<String> command, Map<String, String> environment, Optional<Path> directory, Duration timeout)
            throws PostgresException, InterruptedException {
        ProcessResult result = execute(command, environment, directory, timeout);
        if (result.exitCode() != 0) {
            throw new PostgresException(command + " failed: " + result.output());
        }
        return result.output();
    }

    /** The result of a program. If it failed, {@code output} is only the end of its output. */
    private record ProcessResult(int exitCode, String output) {}

    private static ProcessResult execute(
            List<String> command, Map<String, String> environment, Optional<Path> directory, Duration timeout)
            throws PostgresException, InterruptedException {
        String name = command.toString();
        Path outputFile = createOutputFile(name);
        try {
            ProcessBuilder builder =
                    processBuilder(command).redirectErrorStream(true).redirectOutput(outputFile.toFile());
            builder.environment().putAll(environment);
            directory.map(Path::toFile).ifPresent(builder::directory);
            Process process = builder.start();
            try {
                if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                    throw new PostgresException(name + " timed out after " + timeout + ": " + outputTail(outputFile));
                }
            } finally {
                killTree(process); // Also when this thread is interrupted.
            }
            int exitCode = process.exitValue();
            return new ProcessResult(exitCode, exitCode == 0 ? Files.readString(outputFile) : outputTail(outputFile));
        } catch (IOException e) {
            throw new PostgresException("Cannot run " + name + ": " + e.getMessage(), e);
        } finally {
            deleteQuietly(outputFile);
        }
    }

    private static void killTree(Process process) {
        if (process.isAlive()) {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private static Path createOutputFile(String name) throws PostgresException {
        try {
            return Files.createTempFile("node-agent", ".log");
        } catch (IOException e) {
            throw new PostgresException("Cannot run " + name + ": " + e.getMessage(), e);
        }
    }

    private static void deleteQuietly(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            file.toFile().deleteOnExit();
        }
    }

    private static String outputTail(Path outputFile) throws IOException {
        String text = Files.readString(outputFile).strip();
        return text.length() <= MAX_QUOTED ? text : "…" + text.substring(text.length() - MAX_QUOTED);
    }

    private static int directoryVersion(Path binDir) {
        Matcher matcher = DIRECTORY_VERSION.matcher(String.valueOf(binDir.getFileName()));
        return matcher.matches() ? Integer.parseInt(matcher.group(1)) : 0;
    }
}
