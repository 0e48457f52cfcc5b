package dev.holdfast.cli.event;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.api.ServerSentEvent;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.output.OutputOptions;
import dev.holdfast.cli.session.Converters;
import dev.holdfast.cli.session.Session;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** Shows the newest events of the journal, and optionally follows it. */
@Command(name = "events", description = "Show the newest events of the journal, oldest first.")
public final class EventsCommand implements Runnable {

    private static final int DEFAULT_LIMIT = 20;

    private static final Duration RECONNECT_DELAY = Duration.ofSeconds(1);

    @Option(
            names = {"-f", "--follow"},
            description = "Print new events until interrupted. Resumes after a lost connection without missing any.")
    private boolean follow;

    @Option(names = "--cluster", paramLabel = "ID", description = "Only events of this cluster.")
    private @Nullable String cluster;

    @Option(names = "--node", paramLabel = "ID", description = "Only events of this node.")
    private @Nullable String node;

    @Option(names = "--region", paramLabel = "ID", description = "Only events of this region.")
    private @Nullable String region;

    @Option(names = "--type", paramLabel = "TYPE", split = ",", description = "Only events of these types.")
    private List<String> types = new ArrayList<>();

    @Option(names = "--since", paramLabel = "DURATION", description = "Only events of this last period, such as 1h.")
    private @Nullable Duration since;

    @Option(
            names = "--limit",
            paramLabel = "N",
            converter = Converters.Limit.class,
            description = "Show at most N past events. Default: " + DEFAULT_LIMIT + ", or all with --since.")
    private @Nullable Integer limit;

    @Mixin
    private OutputOptions output = new OutputOptions();

    private final Session session;

    /** The revision after which the stream resumes. */
    private String position = "0";

    private boolean disconnected;

    public EventsCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        // Read first, so that an event between the list and the stream is not lost if the list is empty.
        long head = follow ? newestRevision(session.api().list(ApiPath.of("journal"), 1)) : 0;
        Instant from =
                since == null ? null : session.environment().clock().instant().minus(since);
        List<JsonNode> events = session.api()
                .list(
                        filter(ApiPath.of("journal")).with("from", from),
                        Objects.requireNonNullElse(limit, since == null ? DEFAULT_LIMIT : Integer.MAX_VALUE));
        events.reversed().forEach(this::print);
        if (follow) {
            position = Long.toString(Math.max(head, newestRevision(events)));
            followStream();
        } else if (events.isEmpty()) {
            session.terminal().note("No events found.");
        }
    }

    private static long newestRevision(List<JsonNode> newestFirst) {
        return newestFirst.isEmpty()
                ? 0
                : newestFirst.getFirst().path("revision").asLong();
    }

    private ApiPath filter(ApiPath path) {
        ApiPath filtered = path.with("cluster", cluster).with("node", node).with("region", region);
        for (String type : types) {
            filtered = filtered.with("type", type.toUpperCase(Locale.ROOT));
        }
        return filtered;
    }

    private void followStream() {
        while (!session.terminal().isClosed()) {
            try {
                session.api().stream(filter(ApiPath.of("journal", "stream")).with("after", position), this::receive);
            } catch (CommandException e) {
                if (e.exitCode() != ExitCode.UNAVAILABLE) {
                    throw e;
                }
                if (!disconnected) {
                    session.terminal().note("warning: reconnecting: " + e.getMessage());
                }
                disconnected = true;
            }
            session.environment().sleeper().accept(RECONNECT_DELAY);
        }
    }

    private boolean receive(ServerSentEvent event) {
        if (disconnected) {
            session.terminal().note("Reconnected.");
            disconnected = false;
        }
        if (event.name().equals("journal")) {
            print(Json.parse(event.data()));
        } else if (event.name().equals("gap")) {
            session.terminal()
                    .note("warning: the journal no longer has the events after revision " + position
                            + "; resuming after " + event.id());
        }
        if (!event.id().isEmpty()) {
            position = event.id();
        }
        return !session.terminal().isClosed();
    }

    /** Columns have fixed widths, because later events are not known yet. */
    private void print(JsonNode event) {
        output.printNext(session.terminal(), event, () -> {
            String subject = Stream.of("node", "cluster", "region")
                    .map(field -> Json.text(event, field))
                    .filter(id -> !id.isEmpty())
                    .findFirst()
                    .orElse("-");
            Instant time = Instant.parse(Json.text(event, "at")).truncatedTo(ChronoUnit.MILLIS);
            return "%-24s  %-28s  %-10s  %s"
                    .formatted(
                            time,
                            Json.text(event, "type"),
                            subject,
                            Json.text(event, "message").replace('\n', ' '));
        });
    }
}
