package dev.holdfast.api.report;

import dev.holdfast.api.report.FailoverReport.Phase;
import dev.holdfast.api.report.FailoverReport.State;
import dev.holdfast.api.report.FailoverReport.Verification;
import dev.holdfast.api.report.FailoverReport.WriteStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.model.replication.ActiveFailover;
import dev.holdfast.model.replication.FailoverIds;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Builds failover reports from journal events. */
public final class FailoverReportBuilder {

    /** The event types that describe failovers. */
    static final Set<EventType> EVENT_TYPES = EnumSet.of(
            EventType.PRIMARY_SUSPECTED,
            EventType.PRIMARY_SUSPICION_CLEARED,
            EventType.FAILOVER_STARTED,
            EventType.FAILOVER_PROMOTING,
            EventType.PRIMARY_CHANGED,
            EventType.FAILOVER_VERIFYING,
            EventType.FAILOVER_RECOVERING,
            EventType.FAILOVER_COMPLETED,
            EventType.FAILOVER_CANCELLED,
            EventType.FAILOVER_ABORTED,
            EventType.FAILOVER_BLOCKED,
            EventType.CLUSTER_RESTORED,
            EventType.CLUSTER_BOOTSTRAPPED,
            EventType.DATA_LOSS_MEASURED,
            EventType.FORMER_PRIMARY_REJOINED,
            EventType.CONSISTENCY_CHECKED,
            EventType.CONSISTENCY_CHECK_FAILED,
            EventType.SPARE_ACTIVATED,
            EventType.NODE_REJOINED);

    /** The event types that can occur long after their failover has ended. */
    private static final Set<EventType> FOLLOW_UP_EVENT_TYPES = EnumSet.of(
            EventType.DATA_LOSS_MEASURED,
            EventType.FORMER_PRIMARY_REJOINED,
            EventType.CONSISTENCY_CHECKED,
            EventType.CONSISTENCY_CHECK_FAILED);

    /** How many events a list of reports reads. A failover has about eight, so this covers several hundred. */
    public static final int MAX_EVENTS = 4_000;

    private FailoverReportBuilder() {}

    /** Returns the filter for the events of one cluster's failovers, or of all clusters' if it is empty. */
    public static JournalFilter filter(Optional<ClusterId> cluster) {
        return JournalFilter.of(EVENT_TYPES, cluster);
    }

    /** Returns the reports of the failovers in the events, newest first. Omits those without a start event. */
    public static List<FailoverReport> fromEvents(List<JournalEvent> oldestFirst) {
        Map<Boolean, List<JournalEvent>> bySpare =
                oldestFirst.stream().collect(Collectors.partitioningBy(SpareReportBuilder::isSpareEvent));
        Map<ClusterId, List<JournalEvent>> byCluster = new LinkedHashMap<>();
        for (JournalEvent event : bySpare.getOrDefault(false, List.of())) {
            event.entry()
                    .cluster()
                    .ifPresent(cluster -> byCluster
                            .computeIfAbsent(cluster, id -> new ArrayList<>())
                            .add(event));
        }
        List<FailoverReport> reports =
                new ArrayList<>(SpareReportBuilder.fromEvents(bySpare.getOrDefault(true, List.of())));
        byCluster.forEach((cluster, events) -> {
            List<FailoverReport> clusterReports = new ArrayList<>();
            addReports(
                    cluster, events.stream().filter(event -> !isFollowUp(event)).toList(), clusterReports);
            events.stream()
                    .filter(FailoverReportBuilder::isFollowUp)
                    .forEach(event -> addFollowUp(event, clusterReports));
            reports.addAll(clusterReports);
        });
        reports.sort(Comparator.comparing(FailoverReport::firstRevision).reversed());
        return reports;
    }

    private static boolean isFollowUp(JournalEvent event) {
        return FOLLOW_UP_EVENT_TYPES.contains(event.entry().type());
    }

    /** Adds the event to the failover that designated the primary that it refers to. */
    private static void addFollowUp(JournalEvent event, List<FailoverReport> oldestFirst) {
        long epoch = longDetail(event, "lostInEpoch")
                .or(() -> longDetail(event, "replacedInEpoch"))
                .or(() -> longDetail(event, "epoch"))
                .orElse(0L);
        for (int index = oldestFirst.size() - 1; index >= 0; index--) {
            FailoverReport report = oldestFirst.get(index);
            if (report.startEpoch() <= epoch) {
                oldestFirst.set(index, applyFollowUp(event, report));
                return;
            }
        }
    }

    private static FailoverReport applyFollowUp(JournalEvent event, FailoverReport report) {
        return switch (event.entry().type()) {
            case DATA_LOSS_MEASURED ->
                report.withDataLoss(toDataLoss(event, formerPrimary(event, report)))
                        .withRejoined(toRejoinedNode(event, formerPrimary(event, report)));
            case FORMER_PRIMARY_REJOINED -> report.withRejoined(toRejoinedNode(event, formerPrimary(event, report)));
            default -> report.withFindings(ConsistencyFindings.of(event.entry().evidence()), event.at());
        };
    }

    /** Falls back to the report, because older events lack this detail. */
    private static NodeId formerPrimary(JournalEvent event, FailoverReport report) {
        return stringDetail(event, "formerPrimary")
                .map(NodeId::new)
                .or(report::formerPrimary)
                .orElseThrow();
    }

    private static FailoverReport.RejoinedNode toRejoinedNode(JournalEvent event, NodeId formerPrimary) {
        return new FailoverReport.RejoinedNode(
                formerPrimary,
                stringDetail(event, "rejoinMethod").orElse("unknown"),
                longDetail(event, "bytes"),
                longDetail(event, "transactions"),
                stringDetail(event, "retainedDirectory"),
                event.at());
    }

    private static FailoverReport.DataLoss toDataLoss(JournalEvent loss, NodeId formerPrimary) {
        return new FailoverReport.DataLoss(
                formerPrimary,
                longDetail(loss, "bytes"),
                longDetail(loss, "transactions"),
                stringDetail(loss, "retainedDirectory"),
                loss.at(),
                loss.entry().message(),
                loss.revision().value());
    }

    private static void addReports(ClusterId cluster, List<JournalEvent> events, List<FailoverReport> reports) {
        Optional<JournalEvent> suspected = Optional.empty();
        List<JournalEvent> open = new ArrayList<>();
        for (JournalEvent event : events) {
            EventType type = event.entry().type();
            if (!open.isEmpty()) {
                open.add(event);
                if (finalState(open).isPresent()) {
                    reports.add(buildReport(cluster, suspected, open));
                    open = new ArrayList<>();
                    suspected = Optional.of(event).filter(last -> type == EventType.PRIMARY_SUSPECTED);
                }
            } else if (type == EventType.FAILOVER_STARTED) {
                open.add(event);
            } else if (type == EventType.PRIMARY_SUSPECTED) {
                suspected = Optional.of(event);
            } else if (type == EventType.PRIMARY_SUSPICION_CLEARED || type == EventType.CLUSTER_RESTORED) {
                suspected = Optional.empty();
            }
        }
        if (!open.isEmpty()) {
            reports.add(buildReport(cluster, suspected, open));
        }
    }

    /** Returns the final state of the failover; empty while it is running. */
    private static Optional<State> finalState(List<JournalEvent> events) {
        return switch (events.getLast().entry().type()) {
            // If writes have not resumed yet, the next candidate belongs to the same failover.
            case PRIMARY_SUSPECTED ->
                events.size() > 1 && events.get(events.size() - 2).entry().type() == EventType.FAILOVER_RECOVERING
                        ? Optional.of(State.INTERRUPTED)
                        : Optional.empty();
            case FAILOVER_COMPLETED -> Optional.of(State.COMPLETED);
            case FAILOVER_CANCELLED -> Optional.of(State.CANCELLED);
            // A restore or an adoption replaces the record, and its failover with it.
            case FAILOVER_ABORTED, CLUSTER_RESTORED, CLUSTER_BOOTSTRAPPED -> Optional.of(State.ABORTED);
            default -> Optional.empty();
        };
    }

    private static FailoverReport buildReport(
            ClusterId cluster, Optional<JournalEvent> suspected, List<JournalEvent> events) {
        JournalEvent start = events.getFirst();
        JournalEvent last = events.getLast();
        Optional<State> ended = finalState(events);
        State state = ended.orElse(last.entry().type() == EventType.FAILOVER_BLOCKED ? State.BLOCKED : State.RUNNING);
        Map<EventType, JournalEvent> newest = new HashMap<>();
        events.forEach(event -> newest.put(event.entry().type(), event));
        List<JournalEvent> all = new ArrayList<>(suspected.stream().toList());
        all.addAll(events);
        Instant outageStart = suspected.map(FailoverReportBuilder::lostSince).orElse(start.at());
        return new FailoverReport(
                FailoverIds.of(cluster, longDetail(start, "epoch").orElseThrow()),
                cluster,
                state,
                stringDetail(start, "kind").orElse("unknown"),
                stringDetail(start, "operation").orElse("unknown"),
                start.entry().actor(),
                stringDetail(start, "allowDataLoss"),
                primaryOf(start),
                Optional.ofNullable(newest.get(EventType.PRIMARY_CHANGED)).flatMap(FailoverReportBuilder::primaryOf),
                (int) events.stream()
                        .filter(event -> event.entry().type() == EventType.FAILOVER_STARTED)
                        .count(),
                suspected.map(JournalEvent::at),
                start.at(),
                ended.map(end -> last.at()),
                dataLossSummary(events),
                List.of(),
                List.of(),
                writeStatus(events).map(write -> new Verification(write, Optional.empty(), List.of(), List.of())),
                buildPhases(all, ended),
                Optional.ofNullable(newest.get(EventType.FAILOVER_RECOVERING))
                        .map(event -> millisBetween(outageStart, event.at())),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                state == State.ABORTED || state == State.CANCELLED
                        ? Optional.of(last.entry().message())
                        : Optional.empty(),
                all.stream().map(event -> event.revision().value()).toList());
    }

    /** The journal's times have microseconds, but the API's short form of a duration needs whole milliseconds. */
    private static Duration millisBetween(Instant start, Instant end) {
        return Duration.between(start, end).truncatedTo(ChronoUnit.MILLIS);
    }

    /** Returns when the detected failure began. Older events lack this detail. */
    private static Instant lostSince(JournalEvent suspicion) {
        return stringDetail(suspicion, "lostSince").map(Instant::parse).orElse(suspicion.at());
    }

    /** Combines all attempts, because a later candidate does not recover what an earlier one lost. */
    private static Optional<String> dataLossSummary(List<JournalEvent> events) {
        List<String> summaries = events.stream()
                .filter(event -> event.entry().type() == EventType.FAILOVER_PROMOTING)
                .flatMap(event -> stringDetail(event, "dataLossSummary").stream())
                .distinct()
                .toList();
        List<String> losses = summaries.stream()
                .filter(loss -> !loss.equals(ActiveFailover.NO_DATA_LOSS))
                .toList();
        return summaries.isEmpty()
                ? Optional.empty()
                : Optional.of(losses.isEmpty() ? FailoverReport.NO_DATA_LOSS : String.join("; ", losses));
    }

    /** Returns the result of the test write, if it has been attempted. */
    private static Optional<WriteStatus> writeStatus(List<JournalEvent> events) {
        Optional<WriteStatus> write = Optional.empty();
        boolean verifying = false;
        for (JournalEvent event : events) {
            EventType type = event.entry().type();
            if (type == EventType.FAILOVER_RECOVERING) {
                write = Optional.of(WriteStatus.VERIFIED);
            } else if (type == EventType.FAILOVER_BLOCKED && verifying) {
                write = Optional.of(WriteStatus.FAILED);
            }
            verifying = type == EventType.FAILOVER_VERIFYING;
        }
        return write;
    }

    /** Computes the phases. If the failover has ended, its last event starts no phase. */
    static List<Phase> buildPhases(List<JournalEvent> events, Optional<State> ended) {
        List<Phase> phases = new ArrayList<>();
        for (int index = 0; index < events.size() - (ended.isPresent() ? 1 : 0); index++) {
            JournalEvent event = events.get(index);
            Instant startedAt = index == 0 ? lostSince(event) : event.at();
            Optional<Duration> duration = index + 1 < events.size()
                    ? Optional.of(millisBetween(startedAt, events.get(index + 1).at()))
                    : Optional.empty();
            phaseStartedBy(event.entry().type()).ifPresent(name -> phases.add(new Phase(name, startedAt, duration)));
        }
        return phases;
    }

    static Optional<String> phaseStartedBy(EventType type) {
        return switch (type) {
            case PRIMARY_SUSPECTED -> Optional.of("detect");
            case FAILOVER_STARTED -> Optional.of("fence");
            case FAILOVER_PROMOTING -> Optional.of("promote");
            case PRIMARY_CHANGED -> Optional.of("route");
            case FAILOVER_VERIFYING -> Optional.of("verify");
            case FAILOVER_RECOVERING -> Optional.of("recover");
            default -> Optional.empty();
        };
    }

    private static Optional<NodeId> primaryOf(JournalEvent event) {
        return stringDetail(event, "primary").map(NodeId::new);
    }

    private static Optional<Long> longDetail(JournalEvent event, String key) {
        return stringDetail(event, key).map(Long::valueOf);
    }

    static Optional<String> stringDetail(JournalEvent event, String key) {
        return Optional.ofNullable(event.entry().evidence().get(key)).map(String::valueOf);
    }
}
