package dev.holdfast.agent.postgres.process;

import java.nio.file.Path;
import java.util.List;

/**
 * Prints the PIDs of a server's processes as an agent sees them, so that tests can run the lookup with other
 * privileges.
 */
public final class PostgresProcessLister {

    private PostgresProcessLister() {}

    /**
     * Prints the PIDs.
     *
     * @param arguments the data directory
     */
    public static void main(String[] arguments) {
        System.out.println(list(Path.of(arguments[0])));
    }

    public static List<Long> list(Path data) {
        return PostgresProcesses.list(data).stream()
                .map(ProcessHandle::pid)
                .sorted()
                .toList();
    }
}
