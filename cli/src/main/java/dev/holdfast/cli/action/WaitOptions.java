package dev.holdfast.cli.action;

import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.OutputOptions;
import dev.holdfast.cli.output.Terminal;
import dev.holdfast.cli.session.Converters;
import dev.holdfast.cli.session.Environment;
import dev.holdfast.cli.session.Session;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** Waits for work, for at most the time that the user allows. */
public final class WaitOptions {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** CI systems cancel a job that prints nothing for several minutes. */
    private static final Duration MAX_SILENCE = Duration.ofMinutes(1);

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "Stop waiting after this time. The work continues. Default: 1h.")
    private Duration timeout = Duration.ofHours(1);

    /**
     * Prints progress to standard error until the work has ended, and then its result to standard output. Keeps
     * polling while the API is unavailable, because the fault that is being handled may also affect the API.
     *
     * @throws CommandException if the work failed, or the timeout expired
     */
    public void await(Session session, Work work, OutputOptions output) {
        Environment environment = session.environment();
        long start = environment.nanoClock().getAsLong();
        List<String> shown = List.of();
        Duration printedAt = Duration.ZERO;
        while (true) {
            Optional<Observation> observation = Optional.empty();
            List<String> lines;
            try {
                JsonNode resource = work.poll().get();
                observation =
                        Optional.of(new Observation(resource, work.interpret().apply(resource)));
                lines = observation.get().progress().lines();
            } catch (CommandException e) {
                if (e.exitCode() != ExitCode.UNAVAILABLE) {
                    throw e;
                }
                // Only the first line, because the trace ID differs for each attempt.
                String warning =
                        "retrying: " + e.getMessage().lines().findFirst().orElse("");
                lines = Stream.concat(shown.stream(), Stream.of(warning))
                        .distinct()
                        .toList();
            }
            Duration elapsed = Duration.ofNanos(environment.nanoClock().getAsLong() - start);
            List<String> changed =
                    lines.stream().filter(Predicate.not(shown::contains)).toList();
            if (changed.isEmpty() && elapsed.minus(printedAt).compareTo(MAX_SILENCE) >= 0) {
                changed = List.of("still waiting");
            }
            for (String line : changed) {
                session.terminal().note(String.format(Locale.ROOT, "%7.1fs  %s", elapsed.toMillis() / 1000.0, line));
                printedAt = elapsed;
            }
            shown = lines;
            if (observation.isPresent() && observation.get().progress().state() != Progress.State.RUNNING) {
                finish(session.terminal(), observation.get(), output);
                return;
            }
            if (elapsed.compareTo(timeout) >= 0) {
                throw new CommandException(
                        ExitCode.TIMEOUT,
                        "stopped waiting after " + Converters.formatDuration(timeout)
                                + "; the work was not canceled. Follow it with: " + work.command());
            }
            environment.sleeper().accept(POLL_INTERVAL);
        }
    }

    private record Observation(JsonNode resource, Progress progress) {}

    private static void finish(Terminal terminal, Observation result, OutputOptions output) {
        boolean succeeded = result.progress().state() == Progress.State.SUCCEEDED;
        if (succeeded || !output.isTable()) {
            output.print(terminal, result.resource(), result.progress()::summary);
        }
        if (!succeeded) {
            throw new CommandException(
                    result.progress().state().exitCode(), result.progress().summary());
        }
    }
}
