package dev.holdfast.health.alert.delivery;

import dev.holdfast.health.alert.decision.Alert;
import dev.holdfast.health.alert.decision.Silence;
import dev.holdfast.health.alert.state.AlertSettings;
import dev.holdfast.health.notification.WebhookSender;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Sends alerts and silences to Alertmanager's API v2. Alertmanager keeps alerts only in memory, so they are resent. */
final class AlertmanagerSender implements AlertSender {

    /** Resolutions are stored and sent explicitly. The timeout only has to outlast an outage of the store. */
    private static final Duration TIMEOUT = Duration.ofHours(1);

    /** A store outage is known only to the sending process, which may be killed before it can resolve the alert. */
    private static final Duration UNSTORED_TIMEOUT = Duration.ofMinutes(5);

    /** Alertmanager drops an alert that resolves before its group's first notification, by default within 30 s. */
    private static final Duration LATE_ALERT_DURATION = Duration.ofMinutes(1);

    /**
     * Of two future {@code endsAt} values, Alertmanager keeps the later one, so it ignores a resolution from a clock that
     * is ahead of its own. Resolutions are therefore backdated and resent.
     */
    private static final Duration BACKDATING = Duration.ofSeconds(5);

    private static final Duration RESEND_RESOLUTIONS_FOR = Duration.ofMinutes(5);

    private record Resolution(Alert alert, Instant notBefore) {}

    private final String api;
    private final AlertSettings settings;
    private final WebhookSender http;
    private final InstantSource clock;
    private Map<Long, Resolution> resolutions = Map.of();

    AlertmanagerSender(URI baseUrl, AlertSettings settings, WebhookSender http, InstantSource clock) {
        this.api = baseUrl.toString().replaceFirst("(/api/v2(/alerts)?)?/*$", "") + "/api/v2/";
        this.settings = settings;
        this.http = http;
        this.clock = clock;
    }

    @Override
    public boolean send(List<Alert> changes, List<Alert> firing) throws IOException, InterruptedException {
        Instant now = clock.instant();
        Map<Long, Resolution> pending = new HashMap<>(resolutions);
        Set<Long> fired = new HashSet<>();
        Map<Long, Map<String, Object>> body = new TreeMap<>();
        for (Alert alert : changes) {
            if (alert.resolvedAt().isEmpty()) {
                fired.add(alert.id());
                body.put(alert.id(), toJson(alert, now.plus(timeoutOf(alert))));
            } else {
                pending.put(
                        alert.id(),
                        new Resolution(alert, fired.contains(alert.id()) ? now.plus(LATE_ALERT_DURATION) : now));
            }
        }
        firing.forEach(alert -> body.put(alert.id(), toJson(alert, now.plus(timeoutOf(alert)))));
        pending.forEach((id, resolution) -> body.put(id, toJson(resolution.alert(), endOf(resolution, now))));
        if (!body.isEmpty()) {
            http.post(URI.create(api + "alerts"), Optional.empty(), List.copyOf(body.values()));
        }
        pending.values()
                .removeIf(resolution ->
                        resolution.notBefore().plus(RESEND_RESOLUTIONS_FOR).isBefore(now));
        resolutions = pending;
        return !body.isEmpty();
    }

    private static Duration timeoutOf(Alert alert) {
        return alert.rule() == AlertType.STORE_UNAVAILABLE ? UNSTORED_TIMEOUT : TIMEOUT;
    }

    private static Instant endOf(Resolution resolution, Instant now) {
        return now.isBefore(resolution.notBefore())
                ? resolution.notBefore()
                : resolution.alert().resolvedAt().orElseThrow().minus(BACKDATING);
    }

    private Map<String, Object> toJson(Alert alert, Instant endsAt) {
        Map<String, String> labels = labels(Optional.of(alert.rule()), alert.labels());
        labels.put("severity", alert.severity().name().toLowerCase(Locale.ROOT));
        // Without this label, an alert that resolved while it was silenced would not notify when it fires again.
        labels.put("incident", Long.toString(alert.id()));
        // A cluster's label must not replace one of these, or pose as one that silences match.
        alert.clusterLabels().forEach((name, value) -> {
            if (!Signal.LABELS.contains(name)) {
                labels.putIfAbsent(name, value);
            }
        });
        Map<String, String> annotations =
                new TreeMap<>(Map.of("summary", alert.summary(), "runbook_url", settings.runbookUrl(alert.rule())));
        annotations.put("next_command", alert.rule().nextCommand(alert.labels()));
        alert.acknowledgement().ifPresent(acknowledgement -> annotations.put("acknowledged_by", acknowledgement.by()));
        return Map.of(
                "labels", labels,
                "annotations", annotations,
                // Alertmanager rejects an alert that ends before it starts.
                "startsAt", endsAt.isBefore(alert.startedAt()) ? endsAt : alert.startedAt(),
                "endsAt", endsAt,
                "generatorURL", settings.consoleUrl(alert.labels()));
    }

    /** Finds the copies by their author, so that no replica has to remember their IDs. */
    @Override
    public void replaceSilences(List<Silence> silences) throws IOException, InterruptedException {
        Instant now = clock.instant();
        String author = "holdfast/" + settings.installation();
        Map<String, Silence> missing = new HashMap<>();
        silences.forEach(silence -> missing.put(
                "Silence %d by %s: %s".formatted(silence.id(), silence.createdBy(), silence.reason()), silence));
        Set<String> wanted = Set.copyOf(missing.keySet());
        for (JsonNode copy : http.get(URI.create(api + "silences?filter=installation%3D" + settings.installation()))) {
            if (copy.path("createdBy").asString("").equals(author)
                    && !copy.at("/status/state").asString("").equals("expired")) {
                String comment = copy.path("comment").asString("");
                missing.remove(comment);
                if (!wanted.contains(comment)) {
                    String id = URLEncoder.encode(copy.path("id").asString(""), StandardCharsets.UTF_8);
                    http.delete(URI.create(api + "silence/" + id));
                }
            }
        }
        for (Map.Entry<String, Silence> entry : missing.entrySet()) {
            Silence silence = entry.getValue();
            if (silence.isActive(now.plus(BACKDATING))) {
                List<Map<String, Object>> matchers = labels(silence.rule(), silence.labels()).entrySet().stream()
                        .map(label -> Map.<String, Object>of(
                                "name", label.getKey(), "value", label.getValue(), "isRegex", false))
                        .toList();
                http.post(
                        URI.create(api + "silences"),
                        Optional.empty(),
                        Map.of(
                                "matchers", matchers,
                                "startsAt", silence.startsAt(),
                                "endsAt", silence.endsAt(),
                                "createdBy", author,
                                "comment", entry.getKey()));
            }
        }
    }

    private Map<String, String> labels(Optional<AlertType> rule, Map<String, String> resource) {
        Map<String, String> labels = new TreeMap<>(resource);
        labels.put("installation", settings.installation());
        rule.ifPresent(type -> labels.put("alertname", alertName(type)));
        return labels;
    }

    /** Returns a name such as {@code HoldfastNodeDown}. */
    private static String alertName(AlertType rule) {
        return Arrays.stream(rule.name().split("_"))
                .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining("", "Holdfast", ""));
    }
}
