package dev.holdfast.health.alert.state;

import dev.holdfast.health.alert.decision.Alert;
import dev.holdfast.health.alert.decision.AlertRule;
import dev.holdfast.health.alert.decision.AlertState;
import dev.holdfast.health.alert.decision.Silence;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.platform.store.ResourceKey;
import dev.holdfast.platform.store.ResourceQuery;
import dev.holdfast.platform.store.ResourceType;
import dev.holdfast.platform.store.StateView;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The stored types of alerting. Alerts have no owner, so that deleting a resource still delivers their resolution. */
public final class AlertResources {

    public static final ResourceType<Alert> FIRING = ResourceType.of(
            "firing-alert", Alert.class, alert -> List.of(alert.id()), Alert::version, Alert::withVersion);

    /** Sorted by the revision of the resolution, which lets a receiver read only what it has not been sent. */
    public static final ResourceType<ResolvedAlert> RESOLVED = ResourceType.of(
            "resolved-alert",
            ResolvedAlert.class,
            resolved -> List.of(resolved.alert().version().value()),
            ResolvedAlert::version,
            (resolved, version) -> new ResolvedAlert(resolved.alert(), version));

    public static final ResourceType<AlertRule> RULE = ResourceType.of(
            "alert-rule", AlertRule.class, rule -> List.of(rule.id()), AlertRule::version, AlertRule::withVersion);

    public static final ResourceType<Silence> SILENCE = ResourceType.of(
            "silence", Silence.class, silence -> List.of(silence.id()), Silence::version, Silence::withVersion);

    /** Wraps the alert, because a new resource must have no version and this one's key is the alert's. */
    public record ResolvedAlert(Alert alert, Revision version) {}

    private AlertResources() {}

    public static AlertState read(StateView view) {
        Instant now = view.now();
        return new AlertState(
                now,
                view.resources(RULE),
                view.resources(FIRING),
                view.resources(SILENCE).stream().map(silence -> silence.at(now)).toList());
    }

    /** Returns up to {@code limit} alerts that resolved after the revision, oldest first. */
    public static List<Alert> resolvedAfter(StateView view, long revision, int limit) {
        ResourceQuery query = new ResourceQuery(ResourceKey.of(revision + 1), ResourceQuery.ALL.to(), false, limit);
        return view.resources(RESOLVED, query).stream()
                .map(ResolvedAlert::alert)
                .toList();
    }

    /** Returns up to {@code limit} alerts that resolved before the revision, newest first. */
    public static List<Alert> resolvedBefore(StateView view, long revision, int limit) {
        return view.resources(RESOLVED, ResourceQuery.ALL.lastBefore(limit, revision)).stream()
                .map(ResolvedAlert::alert)
                .toList();
    }

    /** Returns an event about the alert's resource. Its evidence has the alert's ID, rule, severity and labels. */
    public static JournalEntry event(AlertEvent type, String actor, Alert alert, String message) {
        Map<String, Object> evidence = new HashMap<>(alert.labels());
        evidence.putAll(Map.of(
                "alert",
                alert.id(),
                "rule",
                alert.rule().name(),
                "severity",
                alert.severity().name()));
        Function<String, Optional<String>> label =
                name -> Optional.ofNullable(alert.labels().get(name));
        return new JournalEntry(
                type.name(),
                actor,
                alert.rule() == AlertType.REGION_DOWN
                        ? label.apply(Signal.REGION).map(RegionId::new)
                        : Optional.empty(),
                label.apply(Signal.CLUSTER).map(ClusterId::new),
                label.apply(Signal.NODE).map(NodeId::new),
                message,
                evidence);
    }
}
