package dev.holdfast.benchmarks;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Runs wrk, a closed-loop load generator: each connection sends its next request after receiving a response. */
public final class Wrk {

    private static final Path EXECUTABLE = Path.of("/usr/bin/wrk");

    private static final Pattern P99 = Pattern.compile("99%\\s+([\\d.]+)(us|ms|s)");

    private static final Pattern REQUESTS = Pattern.compile("(\\d+) requests in ");

    private static final Pattern ERROR_RESPONSES = Pattern.compile("Non-2xx or 3xx responses: (\\d+)");

    private static final Pattern SOCKET_ERRORS =
            Pattern.compile("Socket errors: connect (\\d+), read (\\d+), write (\\d+), timeout (\\d+)");

    private Wrk() {}

    /**
     * The result of one wrk run.
     *
     * @param failed requests that received an error status or no response
     */
    public record Result(long requests, long failed, Duration p99, int seconds) {

        public long requestsPerSecond() {
            return requests / seconds;
        }
    }

    public static Optional<String> missingPrerequisite() {
        return ExternalPrograms.missingPrerequisite("wrk", EXECUTABLE);
    }

    public static Result run(String url, int connections, int seconds) throws IOException, InterruptedException {
        return run(url, connections, seconds, Optional.empty());
    }

    /**
     * Runs wrk.
     *
     * @param script a Lua script that generates the requests
     */
    public static Result run(String url, int connections, int seconds, Optional<Path> script)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of(EXECUTABLE.toString(), "-t1", "-c" + connections, "-d" + seconds + "s", "--latency"));
        script.ifPresent(file -> command.addAll(List.of("-s", file.toString())));
        command.add(url);
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException("wrk failed: " + output);
        }
        long socketErrors = findMatch(SOCKET_ERRORS, output)
                .map(match -> Long.parseLong(match.group(1))
                        + Long.parseLong(match.group(2))
                        + Long.parseLong(match.group(3))
                        + Long.parseLong(match.group(4)))
                .orElse(0L);
        return new Result(
                Long.parseLong(requireMatch(REQUESTS, output).group(1)),
                socketErrors
                        + findMatch(ERROR_RESPONSES, output)
                                .map(match -> Long.parseLong(match.group(1)))
                                .orElse(0L),
                duration(requireMatch(P99, output)),
                seconds);
    }

    private static Duration duration(MatchResult match) {
        double nanosOfUnit = switch (match.group(2)) {
            case "us" -> 1e3;
            case "ms" -> 1e6;
            default -> 1e9;
        };
        return Duration.ofNanos(Math.round(Double.parseDouble(match.group(1)) * nanosOfUnit));
    }

    private static MatchResult requireMatch(Pattern pattern, String output) throws IOException {
        return findMatch(pattern, output).orElseThrow(() -> new IOException("unexpected wrk output: " + output));
    }

    private static Optional<MatchResult> findMatch(Pattern pattern, String output) {
        return pattern.matcher(output).results().findFirst();
    }
}
