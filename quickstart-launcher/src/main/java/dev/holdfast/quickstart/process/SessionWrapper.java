package dev.holdfast.quickstart.process;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Starts a command in its own session, so that Ctrl-C reaches only the launcher, which then stops everything in
 * sequence. The PID remains that of the command.
 */
final class SessionWrapper {

    private SessionWrapper() {}

    /** Returns the command with a prefix that creates a session, or unchanged if the system has no tool for that. */
    static List<String> wrap(List<String> command) {
        List<String> wrapped = new ArrayList<>();
        if (findOnPath("setsid").isPresent()) {
            wrapped.add("setsid");
        } else if (findOnPath("perl").isPresent()) {
            wrapped.addAll(List.of("perl", "-MPOSIX=setsid", "-e", "setsid(); exec @ARGV or die $!", "--"));
        }
        wrapped.addAll(command);
        return wrapped;
    }

    private static Optional<Path> findOnPath(String program) {
        String path = System.getenv().getOrDefault("PATH", "/usr/bin:/bin");
        return List.of(path.split(File.pathSeparator)).stream()
                .map(directory -> Path.of(directory, program))
                .filter(Files::isExecutable)
                .findFirst();
    }
}
