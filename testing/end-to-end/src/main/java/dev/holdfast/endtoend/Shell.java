package dev.holdfast.endtoend;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.opentest4j.TestAbortedException;

/** Runs command lines in the repository's root, as a user who follows the installation guides does. */
public final class Shell {

    /** Long enough to build all images from source. */
    private static final Duration TIMEOUT = Duration.ofMinutes(20);

    private final Map<String, String> environment;
    private final Duration timeout;

    public Shell(Map<String, String> environment) {
        this(environment, TIMEOUT);
    }

    /** @param timeout for each command */
    public Shell(Map<String, String> environment, Duration timeout) {
        this.timeout = timeout;
        this.environment = Map.copyOf(environment);
    }

    public record Result(int status, String output, String errors) {}

    /** Skips the test unless the command succeeds. With {@code CI=true}, fails it instead. */
    public void require(String command, String remedy) throws IOException, InterruptedException {
        if (attempt(command).status() != 0) {
            if ("true".equals(System.getenv("CI"))) {
                throw new AssertionError(remedy);
            }
            throw new TestAbortedException(remedy);
        }
    }

    /** Returns the standard output of a command that must succeed. */
    public String run(String command) throws IOException, InterruptedException {
        Result result = attempt(command);
        if (result.status() != 0) {
            throw new AssertionError("%s exited with status %d%n%s%n%s"
                    .formatted(command, result.status(), result.errors(), result.output()));
        }
        return result.output();
    }

    /** Like {@link #run}, for a Bash script in which every command of a pipeline must succeed. */
    public String runBash(String script) throws IOException, InterruptedException {
        return run("bash -eo pipefail -c " + quote(script));
    }

    /** Quotes the text as one word. */
    public static String quote(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }

    public Result attempt(String command) throws IOException, InterruptedException {
        System.out.println(Instant.now() + " $ " + command);
        Path output = Files.createTempFile("shell", ".out");
        Path errors = Files.createTempFile("shell", ".err");
        try {
            ProcessBuilder builder = new ProcessBuilder("sh", "-ec", command)
                    .directory(new File(System.getProperty("holdfast.home")))
                    .redirectOutput(output.toFile())
                    .redirectError(errors.toFile());
            builder.environment().putAll(environment);
            Process process = builder.start();
            process.getOutputStream().close();
            if (!process.waitFor(timeout)) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
                throw new IOException(command + " timed out: " + Files.readString(errors));
            }
            return new Result(process.exitValue(), Files.readString(output).strip(), Files.readString(errors));
        } finally {
            Files.delete(output);
            Files.delete(errors);
        }
    }
}
