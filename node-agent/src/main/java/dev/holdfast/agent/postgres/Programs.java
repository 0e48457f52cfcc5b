package dev.holdfast.agent.postgres;

import dev.holdfast.agent.process.OrdinaryUser;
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
import java.util.stream.Stream;

/** The programs of one PostgreSQL version. Only {@code postgres} and {@code initdb} have to be there. */
final class Programs {

    /** Where Debian and Red Hat put them, one folder for each version. */
    private static final List<Path> USUAL_PLACES = List.of(Path.of("/usr/lib/postgresql"), Path.of("/usr"));

    private static final Pattern VERSION = Pattern.compile("\\(PostgreSQL\\) (\\d+)");

    private static final Pattern FOLDER_VERSION = Pattern.compile("(?:pgsql-)?(\\d+)");

    /** Others are passed on, because {@code archive_command} may need them. */
    private static final Pattern AGENT_VARIABLES = Pattern.compile(
            "(HOLDFAST_|SPRING_|XDG_|SUDO_).*|PG(HOST|PORT|USER|PASS|SERVICE|OPTIONS|SSL|REQUIRE|APPNAME|DATABASE|TARGET).*");

    private static final int OLDEST = 14;

    private static final int NEWEST = 18;

    private static final Duration VERSION_LIMIT = Duration.ofSeconds(10);

    private static final int MAX_QUOTED = 2_000;

    /** From here on, an exit code tells that a program could not be run, or was killed. */
    private static final int NOT_RUN = 126;

    private final Path folder;
    private final OrdinaryUser user;

    /** @param user as whom they run */
    Programs(Path folder, OrdinaryUser user) {
        this.folder = folder;
        this.user = user;
    }

    /** Makes an empty folder that belongs to the user as whom they run. */
    void makeFolder(Path made) throws PostgresException {
        try {
            user.makeFolder(made);
        } catch (IOException e) {
            throw new PostgresException("the folder " + made + " can't be made: " + e, e);
        }
    }

    /** The folder of the newest version that is installed in one of the usual places; empty when there is none. */
    static Optional<Path> newestInstalled() throws IOException {
        NavigableMap<Integer, Path> found = new TreeMap<>();
        for (Path place : USUAL_PLACES) {
            if (Files.isDirectory(place)) {
                try (Stream<Path> versions = Files.list(place)) {
                    versions.filter(version -> folderVersion(version) > 0)
                            .filter(version -> Files.isExecutable(version.resolve("bin/postgres")))
                            .forEach(version -> found.put(folderVersion(version), version.resolve("bin")));
                }
            }
        }
        return Optional.ofNullable(found.lastEntry()).map(Map.Entry::getValue);
    }

    /** Returns a builder without the agent's own settings and secrets, and without libpq defaults that would redirect a connection. */
    static ProcessBuilder process(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().removeIf(AGENT_VARIABLES.asMatchPredicate());
        return builder;
    }

    boolean has(String program) {
        return Files.isExecutable(folder.resolve(program));
    }

    /** The whole command that runs the program as an ordinary user. */
    List<String> command(String program, List<String> arguments) throws PostgresException {
        List<String> command = new ArrayList<>(List.of(folder.resolve(program).toString()));
        command.addAll(arguments);
        return prefixed(command);
    }

    /** Fails for a version that the agent doesn't know: it reads files whose form may be another there. */
    int majorVersion() throws PostgresException, InterruptedException {
        Matcher matcher = VERSION.matcher(run("postgres", List.of("--version"), Map.of(), VERSION_LIMIT));
        if (!matcher.find()) {
            throw new PostgresException(folder.resolve("postgres") + " doesn't tell its version");
        }
        int version = Integer.parseInt(matcher.group(1));
        if (version < OLDEST || version > NEWEST) {
            throw new PostgresException("this agent runs PostgreSQL " + OLDEST + " to " + NEWEST + ", and " + folder
                    + " has version " + version);
        }
        return version;
    }

    /** Runs a program to its end and returns what it printed; anything but success is an exception that quotes it. */
    String run(String program, List<String> arguments, Map<String, String> environment, Duration limit)
            throws PostgresException, InterruptedException {
        return run(command(program, arguments), environment, Optional.empty(), limit);
    }

    /** The same for a program that may decline what it is asked: what it said then; empty when it didn't. */
    Optional<String> refusal(String program, List<String> arguments, Duration limit)
            throws PostgresException, InterruptedException {
        List<String> command = command(program, arguments);
        Ended ended = ended(command, Map.of(), Optional.empty(), limit);
        if (ended.code() >= NOT_RUN) {
            throw new PostgresException(command + " failed: " + ended.printed());
        }
        return ended.code() == 0 ? Optional.empty() : Optional.of(ended.printed());
    }

    /** Runs a program of the system in the same way, as the same user. */
    String runPlain(List<String> command, Duration limit) throws PostgresException, InterruptedException {
        return run(prefixed(command), Map.of(), Optional.empty(), limit);
    }

    /** The same, in that folder. */
    String runIn(Path directory, List<String> command, Duration limit) throws PostgresException, InterruptedException {
        return run(prefixed(command), Map.of(), Optional.of(directory), limit);
    }

    private List<String> prefixed(List<String> command) throws PostgresException {
        try {
            List<String> whole = new ArrayList<>(user.prefix());
            whole.addAll(command);
            return whole;
        } catch (IOException e) {
            throw new PostgresException("as whom PostgreSQL is to run can't be told: " + e, e);
        }
    }

    private static String run(
            List<String> command, Map<String, String> environment, Optional<Path> directory, Duration limit)
            throws PostgresException, InterruptedException {
        Ended ended = ended(command, environment, directory, limit);
        if (ended.code() != 0) {
            throw new PostgresException(command + " failed: " + ended.printed());
        }
        return ended.printed();
    }

    /** @param printed of a failure, the last of it */
    private record Ended(int code, String printed) {}

    private static Ended ended(
            List<String> command, Map<String, String> environment, Optional<Path> directory, Duration limit)
            throws PostgresException, InterruptedException {
        String name = command.toString();
        Path output = temporary(name);
        try {
            ProcessBuilder builder = process(command).redirectErrorStream(true).redirectOutput(output.toFile());
            builder.environment().putAll(environment);
            directory.ifPresent(folder -> builder.directory(folder.toFile()));
            Process process = builder.start();
            try {
                if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                    throw new PostgresException(name + " took longer than " + limit + ": " + quoted(output));
                }
            } finally {
                end(process); // Also when this thread is interrupted.
            }
            int code = process.exitValue();
            return new Ended(code, code == 0 ? Files.readString(output, StandardCharsets.UTF_8) : quoted(output));
        } catch (IOException e) {
            throw new PostgresException(name + " can't be run: " + e.getMessage(), e);
        } finally {
            deleteQuietly(output);
        }
    }

    private static void end(Process process) {
        if (process.isAlive()) {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private static Path temporary(String name) throws PostgresException {
        try {
            return Files.createTempFile("node-agent", ".log");
        } catch (IOException e) {
            throw new PostgresException(name + " can't be run: " + e.getMessage(), e);
        }
    }

    private static void deleteQuietly(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            file.toFile().deleteOnExit();
        }
    }

    private static String quoted(Path output) throws IOException {
        String text = Files.readString(output, StandardCharsets.UTF_8).strip();
        return text.length() <= MAX_QUOTED ? text : "…" + text.substring(text.length() - MAX_QUOTED);
    }

    private static int folderVersion(Path folder) {
        Matcher matcher = FOLDER_VERSION.matcher(String.valueOf(folder.getFileName()));
        return matcher.matches() ? Integer.parseInt(matcher.group(1)) : 0;
    }
}
