package dev.holdfast.agent.postgres;

import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.process.UnprivilegedUser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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

    /**
     * Creates an empty directory that belongs to the user that runs the binaries.
     *
     * @throws PostgresException if the path exists, its parent is missing or not writable, or the owner cannot be set
     */
    public void createDirectory(Path path) throws PostgresException {
        try {
            user.createDirectory(path);
        } catch (IOException e) {
            throw new PostgresException("Cannot create directory " + path + ": " + e, e);
        }
    }

    /**
     * Returns the bin directory of the newest version in the standard locations, or empty if there is none.
     *
     * @throws IOException if a standard location exists but cannot be listed
     */
    public static Optional<Path> findNewestBinDir() throws IOException {
        NavigableMap<Integer, Path> found = new TreeMap<>();
        for (Path location : STANDARD_LOCATIONS) {
            if (Files.isDirectory(location)) {
                FileTree.list(location).stream()
                        .filter(version -> directoryVersion(version) > 0)
                        .filter(version -> Files.isExecutable(version.resolve("bin/postgres")))
                        .forEach(version -> found.put(directoryVersion(version), version.resolve("bin")));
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

    /**
     * Returns the full command that runs the program as an unprivileged user.
     *
     * @throws PostgresException if the user that runs PostgreSQL cannot be determined
     */
    public List<String> commandLine(String program, List<String> arguments) throws PostgresException {
        List<String> command = new ArrayList<>(List.of(binDir.resolve(program).toString()));
        command.addAll(arguments);
        return withUserPrefix(command);
    }

    /**
     * Returns the major version.
     *
     * @throws PostgresException if {@code postgres --version} fails or prints no version, or if the version is
     *     unsupported, because the agent may misread its file formats
     * @throws InterruptedException if interrupted while that program runs
     */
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

    /**
     * Runs a program to completion and returns its output.
     *
     * @throws PostgresException if it cannot be started, times out and is killed, or exits with a code other than 0.
     *     The message includes the end of its output
     * @throws InterruptedException if interrupted while the program runs, which kills it and its descendants
     */
    public String run(String program, List<String> arguments, Map<String, String> environment, Duration timeout)
            throws PostgresException, InterruptedException {
        return run(commandLine(program, arguments), environment, Optional.empty(), timeout);
    }

    /**
     * Runs a program that may reject its arguments. Returns its output if it did, or empty on success.
     *
     * @throws PostgresException if it cannot be started, times out, or exits with a code of 126 or higher, as after a
     *     signal
     * @throws InterruptedException if interrupted while the program runs, which kills it and its descendants
     */
    public Optional<String> runForError(String program, List<String> arguments, Duration timeout)
            throws PostgresException, InterruptedException {
        List<String> command = commandLine(program, arguments);
        ProcessResult result = execute(command, Map.of(), Optional.empty(), timeout);
        if (result.exitCode() >= FIRST_ABNORMAL_EXIT_CODE) {
            throw new PostgresException(command + " failed: " + result.output());
        }
        return result.exitCode() == 0 ? Optional.empty() : Optional.of(result.output());
    }

    /**
     * Like {@link #run}, for a system command.
     *
     * @throws PostgresException if it cannot be started, times out and is killed, or exits with a code other than 0
     * @throws InterruptedException if interrupted while the command runs, which kills it and its descendants
     */
    public String runSystemCommand(List<String> command, Duration timeout)
            throws PostgresException, InterruptedException {
        return run(withUserPrefix(command), Map.of(), Optional.empty(), timeout);
    }

    /**
     * Like {@link #runSystemCommand}, in the given working directory.
     *
     * @throws PostgresException if it cannot be started, times out and is killed, or exits with a code other than 0
     * @throws InterruptedException if interrupted while the command runs, which kills it and its descendants
     */
    public String runIn(Path directory, List<String> command, Duration timeout)
            throws PostgresException, InterruptedException {
        return run(withUserPrefix(command), Map.of(), Optional.of(directory), timeout);
    }

    /**
     * Returns the command with the prefix that runs it as the user of PostgreSQL.
     *
     * @throws PostgresException if that user cannot be determined, because the owner of the agent's process or of the
     *     data directory is unreadable
     */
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
            return new ProcessResult(exitCode, exitCode == 0 ? readOutput(outputFile) : outputTail(outputFile));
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

    /** Replaces bytes that are not UTF-8, because a program writes in the encoding of its locale or its database. */
    private static String readOutput(Path outputFile) throws IOException {
        return new String(Files.readAllBytes(outputFile), StandardCharsets.UTF_8);
    }

    private static String outputTail(Path outputFile) throws IOException {
        String text = readOutput(outputFile).strip();
        return text.length() <= MAX_QUOTED ? text : "…" + text.substring(text.length() - MAX_QUOTED);
    }

    private static int directoryVersion(Path binDir) {
        Matcher matcher = DIRECTORY_VERSION.matcher(String.valueOf(binDir.getFileName()));
        return matcher.matches() ? Integer.parseInt(matcher.group(1)) : 0;
    }
}
