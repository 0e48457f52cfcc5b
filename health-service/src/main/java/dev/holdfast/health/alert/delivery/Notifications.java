package dev.holdfast.health.alert.delivery;

import dev.holdfast.health.alert.decision.Alert;
import dev.holdfast.health.alert.state.AlertSettings;
import dev.holdfast.health.alert.state.AlertView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Builds the request bodies of webhooks. */
final class Notifications {

    private static final int MAX_SLACK_LINES = 20;

    private Notifications() {}

    /** @param sentAt is signed with the body, so that a receiver can reject a replayed request */
    record WebhookBody(String installation, Instant sentAt, List<AlertView> alerts) {}

    static WebhookBody webhook(List<Alert> changes, AlertSettings settings, Instant now) {
        return new WebhookBody(
                settings.installation(),
                now,
                changes.stream()
                        .map(alert -> AlertView.of(alert, List.of(), settings))
                        .toList());
    }

    /** Returns one message with a line for each change. If there are many, it lists the critical ones. */
    static Map<String, String> slack(List<Alert> changes, AlertSettings settings) {
        List<String> lines = new ArrayList<>();
        changes.stream()
                .sorted(Comparator.comparing(Alert::severity).reversed())
                .limit(MAX_SLACK_LINES)
                .forEach(alert -> lines.add(slackLine(alert, settings)));
        if (changes.size() > MAX_SLACK_LINES) {
            lines.add("<%s|%d more>".formatted(settings.consoleUrl(), changes.size() - MAX_SLACK_LINES));
        }
        return Map.of("text", String.join("\n", lines));
    }

    private static String slackLine(Alert alert, AlertSettings settings) {
        // These three characters start links and mentions, and a summary can quote a node's response.
        String summary =
                alert.summary().replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
        return alert.resolvedAt().isPresent()
                ? "*RESOLVED* [%s] %s".formatted(settings.installation(), summary)
                : "*%s* [%s] %s <%s|Runbook>"
                        .formatted(
                                alert.severity(), settings.installation(), summary, settings.runbookUrl(alert.rule()));
    }
}
