package dev.holdfast.agent.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs a process in its own systemd scope, which {@code systemctl} lists separately. Otherwise the process would belong
 * to the agent's unit and stop with it.
 */
public final class SystemdScope {

    /** The socket on which systemd listens for root, if it is the init system. */
    private static final Path MANAGER_SOCKET = Path.of("/run/systemd/private");

    /** The default CPU weight of 100 corresponds to one CPU here. */
    private static final int MILLICORES_PER_WEIGHT = 10;

    private static final int MAX_WEIGHT = 10_000;

    /** Unit names must be unique, and leftover processes keep an earlier unit alive, so the name includes the PID. */
    private static final String RUN_IN_SCOPE =
            "exec systemd-run --scope --quiet --collect --unit=\"holdfast-$0-$$\" \"$@\"";

    private SystemdScope() {}

    /**
     * Returns a command prefix that replaces itself with the command, so the PID does not change. Empty if systemd is
     * not running, or the agent is not root and so cannot create units.
     *
     * @param name of the unit, without the {@code holdfast-} prefix and the PID suffix
     * @param cpu the share under contention, in millicores
     * @param memory the limit in bytes
     * @throws IOException if the agent's own user cannot be read from {@code /proc}
     */
    public static List<String> commandPrefix(String name, Optional<Long> cpu, Optional<Long> memory)
            throws IOException {
        return canCreateUnits(MANAGER_SOCKET, UnprivilegedUser.isAgentRoot()) ? command(name, cpu, memory) : List.of();
    }

    static boolean canCreateUnits(Path manager, boolean isRoot) {
        return isRoot && Files.exists(manager);
    }

    static List<String> command(String name, Optional<Long> cpu, Optional<Long> memory) {
        List<String> command = new ArrayList<>(List.of("sh", "-c", RUN_IN_SCOPE, name));
        cpu.ifPresent(millicores ->
                command.add("--property=CPUWeight=" + Math.clamp(millicores / MILLICORES_PER_WEIGHT, 1, MAX_WEIGHT)));
        memory.ifPresent(bytes -> command.add("--property=MemoryMax=" + bytes));
        return List.copyOf(command);
    }
}
