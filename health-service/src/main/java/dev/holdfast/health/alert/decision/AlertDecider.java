package dev.holdfast.health.alert.decision;

import dev.holdfast.health.alert.decision.Conditions.MissingSignal;
import dev.holdfast.model.alert.Severity;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.id.Revision;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/** Fires an alert when its condition has held for the rule's pending period, and resolves it when the condition ends. */
public final class AlertDecider {

    /** Keeps a condition that flaps in one alert. */
    static final Duration RESOLVE_DELAY = Duration.ofSeconds(10);

    /** Longer than another replica needs to take over a resource and report on it. */
    static final Duration MISSING_SIGNAL_TIMEOUT = Duration.ofMinutes(3);

    /** Makes the gradual recovery of a region one incident. It is limited, because the region's alert suppresses others. */
    static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(5);

    /** How long beyond its pending period a warning may wait while more nodes of its region fail. */
    static final Duration SPREAD_TIMEOUT = Duration.ofMinutes(3);

    private AlertDecider() {}

    public static AlertDecision decide(AlertState state, Conditions conditions, AlertDecision.Timers before) {
        Instant now = state.now();
        // Of several replicas that report on one resource, any breach counts.
        Map<AlertKey, Signal> breached =
                conditions.breached(state).stream().collect(Collectors.toMap(AlertKey::of, signal -> signal));
        Set<AlertKey> firing = state.firing().stream().map(Alert::key).collect(Collectors.toSet());
        AlertDecision.Timers timers = new AlertDecision.Timers(new HashMap<>(), new HashMap<>(), new HashMap<>());

        List<Alert> fire = new ArrayList<>();
        breached.forEach((key, signal) -> {
            Set<AlertKey> causes = conditions.causesOf(key);
            // While a cause fires, the pending period does not run. While one is pending, the alert only waits for it.
            if (firing.contains(key) || causes.stream().anyMatch(firing::contains)) {
                return;
            }
            Instant since = continueTimer(key, before.breachedSince(), timers.breachedSince(), now);
            AlertRule rule = state.rule(key.rule());
            if (hasElapsed(since, rule.pendingPeriod(), now) && causes.stream().noneMatch(breached::containsKey)) {
                fire.add(newAlert(signal, rule, since).withClusterLabels(conditions.clusterLabelsOf(key)));
            }
        });
        Map<AlertKey, Instant> lastEffects = lastEffectByPartialCause(state, conditions, timers);
        fire.removeIf(alert -> awaitsSpreadingCause(alert, state, conditions, lastEffects));
        fire.sort(Comparator.comparing(Alert::severity).reversed().thenComparing(Alert::summary));

        List<AlertDecision.Resolution> resolve = new ArrayList<>();
        List<Alert> release = new ArrayList<>();
        for (Alert alert : state.firing()) {
            Optional<String> reason = breached.containsKey(alert.key())
                    ? Optional.empty()
                    : findResolution(alert.key(), state, conditions, before, timers);
            boolean mayHold =
                    breached.containsKey(alert.key()) || conditions.statusOf(alert.key()) != MissingSignal.ENDED;
            if (reason.isPresent()) {
                resolve.add(new AlertDecision.Resolution(alert, reason.get()));
            } else if (mayHold
                    && alert.releasedAt().isEmpty()
                    && state.silencesOf(alert.key()).isEmpty()) {
                release.add(alert);
            }
        }
        List<Silence> ended = state.silences().stream()
                .filter(silence -> !silence.isActive(now))
                .toList();
        return new AlertDecision(fire, resolve, release, ended, timers);
    }

    /** Returns, for each condition that partly holds, when the newest of its pending effects began. */
    private static Map<AlertKey, Instant> lastEffectByPartialCause(
            AlertState state, Conditions conditions, AlertDecision.Timers timers) {
        Map<AlertKey, Instant> last = new HashMap<>();
        timers.breachedSince()
                .forEach((effect, since) -> conditions.causesOf(effect).stream()
                        .filter(cause -> conditions.partial().contains(cause)
                                && state.rule(cause.rule()).enabled())
                        .forEach(cause -> last.merge(cause, since, BinaryOperator.maxBy(Comparator.naturalOrder()))));
        return last;
    }

    /** The verdicts on a large region can take longer than a pending period to reach the region's threshold. */
    private static boolean awaitsSpreadingCause(
            Alert alert, AlertState state, Conditions conditions, Map<AlertKey, Instant> lastEffects) {
        Duration pendingPeriod = state.rule(alert.rule()).pendingPeriod();
        return alert.severity() == Severity.WARNING
                && !hasElapsed(alert.startedAt(), pendingPeriod.plus(SPREAD_TIMEOUT), state.now())
                && conditions.causesOf(alert.key()).stream()
                        .map(cause -> lastEffects.getOrDefault(cause, alert.startedAt()))
                        .anyMatch(last -> !hasElapsed(last, pendingPeriod, state.now()));
    }

    /** Returns an alert that is not stored yet. */
    public static Alert newAlert(Signal signal, AlertRule rule, Instant since) {
        return new Alert(
                0,
                rule.id(),
                rule.severity(),
                signal.labels(),
                signal.summary(),
                since,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Revision.NONE,
                Map.of());
    }

    private static Optional<String> findResolution(
            AlertKey key,
            AlertState state,
            Conditions conditions,
            AlertDecision.Timers before,
            AlertDecision.Timers after) {
        Instant now = state.now();
        if (!state.rule(key.rule()).enabled()) {
            return Optional.of("the rule was disabled");
        }
        if (conditions.statusOf(key) == MissingSignal.ENDED) {
            Instant since = continueTimer(key, before.clearSince(), after.clearSince(), now);
            Duration delay = conditions.partial().contains(key) ? RECOVERY_TIMEOUT : RESOLVE_DELAY;
            return hasElapsed(since, delay, now)
                    ? Optional.of(conditions.endReasons().getOrDefault(key, "the condition has ended"))
                    : Optional.empty();
        }
        if (conditions.statusOf(key) == MissingSignal.UNKNOWN) {
            return Optional.empty();
        }
        Instant since = continueTimer(key, before.missingSince(), after.missingSince(), now);
        return hasElapsed(since, MISSING_SIGNAL_TIMEOUT, now)
                ? Optional.of("the value is no longer reported")
                : Optional.empty();
    }

    /** Starts again if the store's clock was set back. */
    private static Instant continueTimer(
            AlertKey key, Map<AlertKey, Instant> before, Map<AlertKey, Instant> after, Instant now) {
        Instant since = before.getOrDefault(key, now);
        since = since.isAfter(now) ? now : since;
        after.put(key, since);
        return since;
    }

    private static boolean hasElapsed(Instant since, Duration period, Instant now) {
        return !now.isBefore(since.plus(period));
    }
}
