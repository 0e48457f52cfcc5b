package dev.holdfast.agent.backup.storage;

import dev.holdfast.agent.postgres.PostgresBinaries;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Runs a program as the user of PostgreSQL and streams its output. If the agent dies, the broken pipe ends it. */
final class Program {

    /** pgBackRest needs a moment after SIGTERM to release its locks. */
    private static final Duration TERMINATION_TIMEOUT = Duration.ofSeconds(5);

    private Program() {}

    /**
     * Runs the command to its end, and terminates it after the timeout or on an interrupt.
     *
     * @param separator splits the output, so that it need not be held in memory
     * @param output receives each part of standard output and standard error, on another thread
     * @return the exit code, or empty after the timeout
     */
    static Optional<Integer> run(
            List<String> command,
            Map<String, String> environment,
            Duration timeout,
            Pattern separator,
            Consumer<String> output)
            throws IOException, InterruptedException {
        ProcessBuilder builder = PostgresBinaries.processBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(environment);
        Process process = builder.start();
        Thread reader = Thread.ofPlatform().name("program-output").daemon().start(() -> {
            try (Scanner parts = new Scanner(process.getInputStream(), StandardCharsets.UTF_8)) {
                parts.useDelimiter(separator).forEachRemaining(output);
            }
        });
        try {
            if (!process.waitFor(timeout)) {
                return Optional.empty();
            }
            reader.join();
            return Optional.of(process.exitValue());
        } finally {
            terminate(process);
        }
    }

    private static void terminate(Process process) throws InterruptedException {
        List<ProcessHandle> children = process.descendants().toList();
        try {
            if (process.toHandle().destroy()) {
                process.waitFor(TERMINATION_TIMEOUT);
            }
        } finally {
            process.destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
