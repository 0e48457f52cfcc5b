package dev.holdfast.health.alert.delivery;

import dev.holdfast.health.alert.decision.Alert;
import dev.holdfast.health.alert.state.AlertSettings;
import dev.holdfast.health.alert.state.AlertView;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Builds the request bodies of webhooks. */
final class Notifications {

    private Notifications() {}

    /** @param sentAt is signed with the body, so that a receiver can reject a replayed request */
    record WebhookBody(String installation, Instant sentAt, List<AlertView> alerts) {}

    static WebhookBody webhook(List<Alert> changes, AlertSettings settings, Instant now) {
        return new WebhookBody(
                settings.installation(),
                now,
                changes.stream()
                        .map(alert -> AlertView.of(alert.withSummary(summary(alert)), List.of(), settings))
                        .toList());
    }

    /** Returns one message with a line for each change. */
    static Map<String, String> slack(List<Alert> changes, AlertSettings settings) {
        return Map.of(
                "text",
                changes.stream().map(alert -> slackLine(alert, settings)).collect(Collectors.joining("\n")));
    }

    /** The stored summary describes the failure in the present tense, which is wrong once the alert has resolved. */
    private static String summary(Alert alert) {
        if (alert.resolvedAt().isEmpty()) {
            return alert.summary();
        }
        String resource = new TreeMap<>(alert.labels())
                .entrySet().stream()
                        .map(label -> label.getKey() + " " + label.getValue())
                        .collect(Collectors.joining(", "));
        return alert.rule() + " has resolved" + (resource.isEmpty() ? "" : " for " + resource) + ".";
    }

    private static String slackLine(Alert alert, AlertSettings settings) {
        // These three characters start links and mentions, and a summary can quote a node's response.
        String summary =
                summary(alert).replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
        return alert.resolvedAt().isPresent()
                ? "*RESOLVED* [%s] %s".formatted(settings.installation(), summary)
                : "*%s* [%s] %s Next: `%s` <%s|Console> <%s|Runbook>"
                        .formatted(
                                alert.severity(),
                                settings.installation(),
                                summary,
                                alert.rule().nextCommand(alert.labels()),
                                settings.consoleUrl(alert.labels()),
                                settings.runbookUrl(alert.rule()));
    }
}
