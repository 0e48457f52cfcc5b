package dev.holdfast.cli.alert;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.ChangeCommand;
import dev.holdfast.cli.session.Converters;
import dev.holdfast.cli.session.Session;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Creates a silence. */
@Command(
        name = "silence",
        description = "Withhold the notifications of matching alerts. `delete silence ID` ends a silence early.")
public final class SilenceCommand extends ChangeCommand {

    private static final Map<String, ResourceKind> LABEL_KINDS = new TreeMap<>(Map.of(
            "region", ResourceKind.REGION,
            "cluster", ResourceKind.CLUSTER,
            "node", ResourceKind.NODE,
            "plan", ResourceKind.DR_PLAN));

    @Parameters(arity = "0..1", paramLabel = "ALERT", description = "Match the rule and the labels of this alert.")
    private @Nullable String alert;

    @Option(names = "--rule", paramLabel = "RULE", description = "Match this rule, such as NODE_DOWN.")
    private @Nullable String rule;

    @Option(
            names = {"-l", "--label"},
            paramLabel = "KEY=VALUE",
            description = "Match this label: region, cluster, node, plan or component. Repeat it for different keys.")
    private List<String> pairs = new ArrayList<>();

    @Option(names = "--for", required = true, paramLabel = "DURATION", description = "How long the silence lasts.")
    private Duration duration = Duration.ZERO;

    @Option(names = "--at", paramLabel = "TIME", description = "Start at this time (RFC 3339). Default: now.")
    private @Nullable Instant start;

    @Option(names = "--every", paramLabel = "DURATION", description = "Repeat at this interval, such as 7d.")
    private @Nullable Duration interval;

    @Option(names = "--reason", required = true, paramLabel = "TEXT", description = "Reason, shown to other operators.")
    private String reason = "";

    public SilenceCommand(Session session) {
        super(session);
    }

    @Override
    protected ApiPath path() {
        return ApiPath.of("silences");
    }

    @Override
    protected ObjectNode body() {
        Map<String, String> labels = parseLabels();
        if ((alert == null) == (rule == null && labels.isEmpty())) {
            throw CommandException.usage("name either an alert, or what to match with --rule and --label");
        }
        ObjectNode body = Json.object();
        if (alert == null) {
            body.put("rule", rule == null ? null : rule.toUpperCase(Locale.ROOT));
            labels.forEach(body.putObject("labels")::put);
        } else {
            body.setAll(
                    session.api().get(ResourceKind.ALERT.path(alert)).asObject().retain("rule", "labels"));
        }
        return body.put("duration", Converters.formatDuration(duration))
                .put("startsAt", start == null ? null : start.toString())
                .put("repeatEvery", Converters.formatDuration(interval))
                .put("reason", reason);
    }

    private Map<String, String> parseLabels() {
        Map<String, String> labels = new LinkedHashMap<>();
        for (String pair : pairs) {
            String[] parts = pair.split("=", 2);
            if (parts.length < 2) {
                throw CommandException.usage("--label must be KEY=VALUE (got " + pair + ")");
            }
            if (labels.put(parts[0], parts[1]) != null) {
                throw CommandException.usage("--label " + parts[0] + " is repeated, but an alert has only one "
                        + parts[0] + "; create a silence for each");
            }
        }
        return labels;
    }

    @Override
    protected String report(JsonNode response) {
        return "silence/" + Json.text(response, "id") + " created; it ends at " + Json.text(response, "endsAt")
                + (response.hasNonNull("repeatEvery")
                        ? ", and repeats every "
                                + Converters.formatDuration(Converters.parseDuration(
                                        response.path("repeatEvery").asString()))
                        : "")
                + describeMatches(response);
    }

    /** A silence for a misspelled ID is valid, because its resource may be declared later. */
    private String describeMatches(JsonNode silence) {
        StringBuilder text = new StringBuilder();
        for (JsonNode firing : session.api().list(ApiPath.of("alerts").with("state", "FIRING"), Integer.MAX_VALUE)) {
            boolean matches =
                    (!silence.hasNonNull("rule") || silence.path("rule").equals(firing.path("rule")))
                            && firing.path("labels")
                                    .properties()
                                    .containsAll(silence.path("labels").properties());
            if (matches) {
                text.append(
                        "\n  matches alert/%s: %s".formatted(Json.text(firing, "id"), Json.text(firing, "summary")));
            }
        }
        if (!text.isEmpty()) {
            return text.toString();
        }
        text.append("\n  matches no alert that is firing now");
        LABEL_KINDS.forEach((key, kind) -> {
            String id = silence.path("labels").path(key).asString("");
            if (!id.isEmpty() && session.api().find(kind.path(id)).isEmpty()) {
                text.append("\n  warning: %s %s does not exist".formatted(key, id));
            }
        });
        return text.toString();
    }
}
