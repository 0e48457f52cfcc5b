package dev.holdfast.agent.postgres.process;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds a server's processes in {@code /proc} by their working directory, which is the data directory. Other processes
 * with the same working directory, such as an archive command or an operator's shell, are excluded. The lease watchdog
 * uses the same rules.
 */
public final class PostgresProcesses {

    private static final Path PROC = Path.of("/proc");

    private static final char ZOMBIE = 'Z';

    /** The postmaster keeps its original command line, and every other process sets a title. */
    private static final Pattern POSTGRES_COMMAND =
            Pattern.compile("^(?:postgres: |(?:[^\\x00]*/)?(?:postgres|postmaster)\\x00)");

    private static final String TITLE_PREFIX = "postgres: ";

    /** The cluster name may precede it. Sessions of a user named archiver have different titles. */
    private static final Pattern ARCHIVER_TITLE =
            Pattern.compile("^postgres: (?:.*: )?archiver(?: (?:archiving|last was|failed on) \\S+)?[ \\x00]*$");

    private static final Pattern WAL_SENDER_TITLE = Pattern.compile("^postgres: (?:.*: )?walsender ");

    private PostgresProcesses() {}

    /** Returns all running processes of the server, in no particular order. */
    public static List<ProcessHandle> list(Path data) {
        try (Stream<Path> entries = Files.list(PROC)) {
            return entries.map(entry -> String.valueOf(entry.getFileName()))
                    .filter(name -> name.chars().allMatch(Character::isDigit))
                    .map(Long::parseLong)
                    .filter(pid -> runsIn(pid, data))
                    .filter(PostgresProcesses::isPostgresProcess)
                    .flatMap(pid -> ProcessHandle.of(pid).stream())
                    .filter(PostgresProcesses::isAlive)
                    .toList();
        } catch (IOException e) {
            return List.of(); // Without /proc, only the process that the caller already has is known.
        }
    }

    /** Returns the process with this PID, if it is running in the data directory. */
    public static Optional<ProcessHandle> find(long pid, Path data) {
        return ProcessHandle.of(pid).filter(PostgresProcesses::isAlive).filter(process -> runsIn(pid, data));
    }

    /** Returns the archiver, identified by its process title, or empty if there is none. */
    public static Optional<ProcessHandle> findArchiver(Path data) {
        return findByTitle(ARCHIVER_TITLE, data).findFirst();
    }

    /** Returns the WAL senders, physical and logical. */
    public static List<ProcessHandle> walSenders(Path data) {
        return findByTitle(WAL_SENDER_TITLE, data).toList();
    }

    private static Stream<ProcessHandle> findByTitle(Pattern title, Path data) {
        return list(data).stream()
                .filter(process -> title.matcher(commandLine(process.pid())).find());
    }

    /** Unlike {@link ProcessHandle#isAlive}, returns false for a zombie. */
    public static boolean isAlive(ProcessHandle process) {
        if (!process.isAlive()) {
            return false;
        }
        try {
            String status = Files.readString(PROC.resolve(process.pid() + "/stat"));
            int state = status.lastIndexOf(')') + 2;
            return state >= status.length() || status.charAt(state) != ZOMBIE;
        } catch (IOException e) {
            return process.isAlive();
        }
    }

    private static boolean runsIn(long pid, Path data) {
        try {
            Path workingDirectory = Files.readSymbolicLink(PROC.resolve(pid + "/cwd"));
            return workingDirectory.equals(data.toRealPath());
        } catch (AccessDeniedException e) {
            return probablyRunsIn(pid, data);
        } catch (IOException e) {
            return false; // The process has exited.
        }
    }

    /**
     * Root can read the working directory of another user's process only with {@code CAP_SYS_PTRACE}, which containers
     * lack. In that case the postmaster is identified by the PID file. Processes that have outlived their postmaster
     * also count: they may belong to another server, but are about to exit in any case.
     */
    private static boolean probablyRunsIn(long pid, Path data) {
        try {
            Path process = PROC.resolve(Long.toString(pid));
            if (!isPostgresProcess(pid) || !Files.getOwner(process).equals(Files.getOwner(data))) {
                return false;
            }
        } catch (IOException e) {
            return false; // The process has exited, or there is no data directory.
        }
        long postmaster = ProcessHandle.of(pid)
                .flatMap(ProcessHandle::parent)
                .map(ProcessHandle::pid)
                .filter(PostgresProcesses::isPostgresProcess)
                .orElse(pid);
        boolean isOrphan = postmaster == pid && commandLine(pid).startsWith(TITLE_PREFIX);
        return isOrphan || new PidFile(data).pid().equals(Optional.of(postmaster));
    }

    private static boolean isPostgresProcess(long pid) {
        return POSTGRES_COMMAND.matcher(commandLine(pid)).find();
    }

    /** Uses a stream: a channel fails in an interrupted thread, which would look as if the process had exited. */
    private static String commandLine(long pid) {
        try (InputStream input = new FileInputStream(PROC + "/" + pid + "/cmdline")) {
            return new String(input.readAllBytes(), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return ""; // The process has exited.
        }
    }
}
