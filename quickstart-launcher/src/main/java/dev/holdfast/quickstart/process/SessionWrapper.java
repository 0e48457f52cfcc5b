package dev.holdfast.quickstart.process;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Starts a command in its own session, so that Ctrl-C reaches only the launcher, which then stops everything in
 * sequence. The PID remains that of the command.
 */
final class SessionWrapper {

    private SessionWrapper() {}

    /** Returns the command with a prefix that creates a session, or unchanged if the system has no tool for that. */
    static List<String> wrap(List<String> command) {
        List<String> wrapped = new ArrayList<>();
        if (isOnPath("setsid")) {
            wrapped.add("setsid");
        } else if (isOnPath("perl")) {
            wrapped.addAll(List.of("perl", "-MPOSIX=setsid", "-e", "setsid(); exec @ARGV or die $!", "--"));
        }
        wrapped.addAll(command);
        return wrapped;
    }

    private static boolean isOnPath(String program) {
        String path = System.getenv().getOrDefault("PATH", "/usr/bin:/bin");
        return Arrays.stream(path.split(File.pathSeparator))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
    }
}
