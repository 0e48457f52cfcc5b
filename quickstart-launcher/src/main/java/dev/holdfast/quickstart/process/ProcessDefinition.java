package dev.holdfast.quickstart.process;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Defines how to run a process.
 *
 * @param port on which users or other processes reach it; 0 if there is none
 * @param environment added to the few variables that every process inherits
 * @param log receives its output
 * @param readiness determines when it has started
 * @param autoRestart whether it is restarted when it exits; sample nodes are not, so that users can see the failover
 * @param stopSignal {@code TERM}, or {@code INT} if that requests a faster shutdown
 * @param stopGrace how long it may take to exit before it is killed
 */
public record ProcessDefinition(
        String name,
        int port,
        List<String> command,
        Map<String, String> environment,
        Path log,
        ReadinessProbe readiness,
        boolean autoRestart,
        String stopSignal,
        Duration stopGrace) {

    /** The port of a process that does not listen. */
    public static final int NO_PORT = 0;

    public ProcessDefinition {
        command = List.copyOf(command);
        environment = Map.copyOf(environment);
    }

    /** Defines a process that runs to completion and has no port. */
    public static ProcessDefinition oneShot(
            String name, List<String> command, Map<String, String> environment, Path log) {
        return new ProcessDefinition(
                name, NO_PORT, command, environment, log, () -> true, false, "TERM", Duration.ofSeconds(1));
    }
}
