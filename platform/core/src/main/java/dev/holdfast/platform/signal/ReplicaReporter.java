package dev.holdfast.platform.signal;

import dev.holdfast.api.version.ProcessView;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.store.ReplicaReports;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Periodically publishes this replica's signals and processes. A report without signals still shows that the replica is
 * live. A report that has a problem is replaced as soon as that problem ends.
 */
public final class ReplicaReporter implements Reconciler<String> {

    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** How often a published problem is checked. The check does not use the store. */
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(1);

    private record Problem(AlertType rule, Map<String, String> labels) {}

    private final ReplicaReports reports;
    private final String service;
    private final String replica;
    private final List<SignalSource> sources;
    private final List<ProcessSource> processSources;
    private final InstantSource clock;
    private volatile Optional<Instant> failingSince = Optional.empty();
    private Set<Problem> published = Set.of();
    private Instant publishedAt = Instant.EPOCH;

    public ReplicaReporter(
            ReplicaReports reports,
            String service,
            String replica,
            List<SignalSource> sources,
            List<ProcessSource> processSources,
            InstantSource clock) {
        this.reports = reports;
        this.service = service;
        this.replica = replica;
        this.sources = List.copyOf(sources);
        this.processSources = List.copyOf(processSources);
        this.clock = clock;
    }

    /** Returns since when the store has rejected every report, on the local clock; empty if it accepted the last. */
    public Optional<Instant> failingSince() {
        return failingSince;
    }

    @Override
    public ControllerOptions options() {
        return new ControllerOptions(
                "replica-report",
                1,
                ReplicaReports.TIME_TO_LIVE,
                Duration.ofSeconds(2),
                ReplicaReports.TIME_TO_LIVE.dividedBy(3));
    }

    @Override
    public Set<String> keys() {
        return Set.of(replica);
    }

    @Override
    public Optional<String> leaseName(String key) {
        return Optional.empty();
    }

    @Override
    public Duration reconcile(String key, ReconcileContext context) {
        return report();
    }

    /** Publishes a report if one is due, and returns the delay until the next call. Calls must not overlap. */
    Duration report() {
        Instant startedAt = clock.instant();
        List<Signal> signals =
                sources.stream().flatMap(source -> source.signals().stream()).toList();
        Set<Problem> problems = problemsIn(signals);
        boolean isRecent = Duration.between(publishedAt, startedAt).abs().compareTo(INTERVAL) < 0;
        if (isRecent && !published.isEmpty() && problems.containsAll(published)) {
            return RECHECK_INTERVAL;
        }
        List<ProcessView> processes = processSources.stream()
                .flatMap(source -> source.processes(startedAt).stream())
                .toList();
        try {
            reports.publish(replica, new ReplicaReports.Report(service, signals, processes));
        } catch (RuntimeException e) {
            failingSince = Optional.of(failingSince.orElse(startedAt));
            throw e;
        }
        failingSince = Optional.empty();
        published = problems;
        publishedAt = startedAt;
        return problems.isEmpty() ? INTERVAL : RECHECK_INTERVAL;
    }

    /** Uses the default thresholds, because only health-service knows the declared ones. */
    private static Set<Problem> problemsIn(List<Signal> signals) {
        return signals.stream()
                .filter(signal -> signal.rule()
                        .unit()
                        .isBreached(signal.value(), signal.rule().defaultThreshold()))
                .map(signal -> new Problem(signal.rule(), signal.labels()))
                .collect(Collectors.toSet());
    }
}
