package dev.holdfast.cli.manifest;

import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.session.Converters;
import dev.holdfast.cli.session.Environment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/** The waiting of {@code apply --wait}: for the API, and for changes to take effect. All of it shares one deadline. */
final class Waiter {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** A request that succeeded much later could overwrite the manifests of a later run. */
    private static final Duration MAX_RETRY_PERIOD = Duration.ofMinutes(10);

    /** CI systems cancel a job that prints nothing for several minutes. */
    private static final Duration MAX_SILENCE = Duration.ofMinutes(1);

    private final Environment environment;
    private final Duration timeout;
    private final long startedAt;
    private List<String> shown = List.of();
    private Duration shownAt = Duration.ZERO;

    /** @param timeout zero to try everything once */
    Waiter(Environment environment, Duration timeout) {
        this.environment = environment;
        this.timeout = timeout;
        this.startedAt = environment.nanoClock().getAsLong();
    }

    /**
     * Repeats an idempotent request while the API is unavailable.
     *
     * @throws CommandException for any other error, or for the last one when the time is up
     */
    <T> T retry(Supplier<T> request) {
        Duration end = elapsed().plus(MAX_RETRY_PERIOD);
        while (true) {
            try {
                return request.get();
            } catch (CommandException e) {
                if (e.exitCode() != ExitCode.UNAVAILABLE
                        || isExpired()
                        || elapsed().compareTo(end) >= 0) {
                    throw e;
                }
                // The last line has a trace ID, which differs for each attempt.
                pause(List.of("retrying: " + e.getMessage().replaceFirst("(?s)\n *\\(HTTP .*", "")));
            }
        }
    }

    /**
     * Waits until every condition whose type ends in {@code _APPLIED} is true (ADR 65).
     *
     * @param read returns the current state of a resource
     * @param failures receives an error for each change that was rejected or replaced, or is not in effect in time
     */
    void awaitEffect(List<Change> changes, Function<Manifest, JsonNode> read, Consumer<CommandException> failures) {
        List<Change> pending = changes.stream()
                .filter(change -> !AppliedConditions.of(change.after()).isEmpty())
                .toList();
        while (!pending.isEmpty()) {
            List<Change> remaining = new ArrayList<>();
            List<String> lines = new ArrayList<>();
            for (Change change : pending) {
                String name = change.manifest().name();
                try {
                    List<String> unmet = findUnmet(change, retry(() -> read.apply(change.manifest())));
                    if (unmet.isEmpty()) {
                        lines.add(name + " is in effect");
                    } else if (isExpired()) {
                        throw new CommandException(
                                ExitCode.TIMEOUT,
                                "not in effect after " + Converters.formatDuration(timeout)
                                        + "; the change was not undone\n  " + String.join("\n  ", unmet));
                    } else {
                        remaining.add(change);
                        unmet.forEach(line -> lines.add(name + ": " + line));
                    }
                } catch (CommandException e) {
                    failures.accept(new CommandException(e.exitCode(), name + ": " + e.getMessage(), e));
                }
            }
            pending = remaining;
            if (pending.isEmpty()) {
                show(lines);
            } else {
                pause(lines);
            }
        }
    }

    private static List<String> findUnmet(Change change, JsonNode live) {
        long applied = change.after().path("version").asLong();
        if (live.at("/status/observedVersion").asLong(0) >= applied
                && !settingsOf(live).equals(settingsOf(change.after()))) {
            throw new CommandException(ExitCode.FAILED, "was replaced by version " + Json.text(live, "version"));
        }
        return AppliedConditions.findUnmet(live, applied);
    }

    /** Omits the nodes, because an operation such as a drain changes them. */
    private static JsonNode settingsOf(JsonNode resource) {
        return resource.path("spec").deepCopy().asObject().without("nodes");
    }

    private void pause(List<String> lines) {
        show(lines);
        environment.sleeper().accept(POLL_INTERVAL);
    }

    private void show(List<String> lines) {
        Duration elapsed = elapsed();
        boolean repeat = elapsed.minus(shownAt).compareTo(MAX_SILENCE) >= 0;
        Predicate<String> isDue = line -> repeat || !shown.contains(line);
        for (String line : lines.stream().filter(isDue).toList()) {
            environment.terminal().note(String.format(Locale.ROOT, "%7.1fs  %s", elapsed.toMillis() / 1000.0, line));
            shownAt = elapsed;
        }
        shown = lines;
    }

    private boolean isExpired() {
        return elapsed().compareTo(timeout) >= 0;
    }

    private Duration elapsed() {
        return Duration.ofNanos(environment.nanoClock().getAsLong() - startedAt);
    }
}
