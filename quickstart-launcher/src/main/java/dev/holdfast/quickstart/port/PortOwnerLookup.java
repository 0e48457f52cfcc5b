package dev.holdfast.quickstart.port;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the process that listens on a port. Works only on Linux, for the user's own processes or as root. */
final class PortOwnerLookup {

    private static final Path PROC = Path.of("/proc");

    private static final String LISTENING = "0A";

    private static final int MAX_COMMAND_LENGTH = 120;

    private PortOwnerLookup() {}

    /** Returns a description of the process with its PID, or empty if it cannot be determined. */
    static Optional<String> find(int port) {
        try {
            return listeningInode(port)
                    .flatMap(PortOwnerLookup::processWithSocket)
                    .map(PortOwnerLookup::describe);
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty(); // Not Linux, or access denied: report only the port.
        }
    }

    private static Optional<String> listeningInode(int port) throws IOException {
        String hexPort = "%04X".formatted(port);
        for (Path table : List.of(PROC.resolve("net/tcp"), PROC.resolve("net/tcp6"))) {
            if (!Files.isReadable(table)) {
                continue;
            }
            for (String line : Files.readAllLines(table)) {
                List<String> columns = List.of(line.strip().split("\\s+"));
                if (columns.size() > 9
                        && columns.get(1).endsWith(":" + hexPort)
                        && columns.get(3).equals(LISTENING)) {
                    return Optional.of(columns.get(9));
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<ProcessHandle> processWithSocket(String inode) {
        return ProcessHandle.allProcesses()
                .filter(process -> holdsSocket(process.pid(), inode))
                .findFirst();
    }

    private static boolean holdsSocket(long pid, String inode) {
        try (Stream<Path> descriptors = Files.list(PROC.resolve(pid + "/fd"))) {
            return descriptors.anyMatch(descriptor -> pointsTo(descriptor, "socket:[" + inode + "]"));
        } catch (IOException | UncheckedIOException e) {
            return false; // The process has exited, or belongs to another user.
        }
    }

    private static boolean pointsTo(Path descriptor, String target) {
        try {
            return Files.readSymbolicLink(descriptor).toString().equals(target);
        } catch (IOException e) {
            return false; // The descriptor was closed concurrently.
        }
    }

    private static String describe(ProcessHandle process) {
        String command =
                process.info().commandLine().or(() -> process.info().command()).orElse("unknown command");
        String shown =
                command.length() > MAX_COMMAND_LENGTH ? command.substring(0, MAX_COMMAND_LENGTH) + " …" : command;
        return "in use by process " + process.pid() + " (" + shown + ")";
    }
}
