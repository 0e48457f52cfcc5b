package dev.holdfast.failover.report;

import dev.holdfast.failover.consistency.Findings;
import dev.holdfast.failover.report.FailoverReport.Phase;
import dev.holdfast.failover.report.FailoverReport.State;
import dev.holdfast.failover.report.FailoverReport.Verification;
import dev.holdfast.failover.report.FailoverReport.Write;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.model.replication.FailoverIds;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import java.time.Duration;
import java.time.Instant;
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

/** Puts the events of failovers together to reports. */
final class FailoverReports {

    /** The events that tell of failovers. */
    static final Set<EventType> EVENTS = EnumSet.of(
            EventType.PRIMARY_SUSPECTED,
            EventType.PRIMARY_TRUSTED,
            EventType.FAILOVER_STARTED,
            EventType.FAILOVER_PROMOTING,
            EventType.PRIMARY_CHANGED,
            EventType.FAILOVER_VERIFYING,
            EventType.FAILOVER_RECOVERING,
            EventType.FAILOVER_COMPLETED,
            EventType.FAILOVER_CANCELLED,
            EventType.FAILOVER_GIVEN_UP,
            EventType.FAILOVER_BLOCKED,
            EventType.LOSS_DETERMINED,
            EventType.FORMER_PRIMARY_REJOINED,
            EventType.CONSISTENCY_CHECKED,
            EventType.CONSISTENCY_CHECK_FAILED,
            EventType.SPARE_ACTIVATED,
            EventType.NODE_REJOINED);

    /** Those that may come long after the failover that they tell of has ended. */
    private static final Set<EventType> AFTERWARDS = EnumSet.of(
            EventType.LOSS_DETERMINED,
            EventType.FORMER_PRIMARY_REJOINED,
            EventType.CONSISTENCY_CHECKED,
            EventType.CONSISTENCY_CHECK_FAILED);

    private static final String NOTHING_LOST = "no acknowledged write";

    private FailoverReports() {}

    /**
     * Reads the newest ones that {@code view} has, the newest first.
     *
     * @param cluster of which; empty for all
     * @param events at most so many are looked through
     */
    static List<FailoverReport> read(StateView view, Optional<ClusterId> cluster, int events) {
        JournalFilter all = JournalFilter.ALL;
        JournalFilter filter =
                new JournalFilter(EVENTS, all.region(), cluster, all.node(), all.actor(), all.from(), all.to());
        return of(view.journal(filter, Optional.empty(), events).reversed());
    }

    /** The reports of the failovers among the events, the newest first; of one whose start is missing there is none. */
    static List<FailoverReport> of(List<JournalEvent> oldestFirst) {
        Map<Boolean, List<JournalEvent>> ofSpares =
                oldestFirst.stream().collect(Collectors.partitioningBy(SpareReports::isOne));
        Map<ClusterId, List<JournalEvent>> byCluster = new LinkedHashMap<>();
        for (JournalEvent event : ofSpares.getOrDefault(false, List.of())) {
            event.entry()
                    .cluster()
                    .ifPresent(cluster -> byCluster
                            .computeIfAbsent(cluster, id -> new ArrayList<>())
                            .add(event));
        }
        List<FailoverReport> reports = new ArrayList<>(SpareReports.of(ofSpares.getOrDefault(true, List.of())));
        byCluster.forEach((cluster, events) -> {
            List<FailoverReport> ofCluster = new ArrayList<>();
            addReports(
                    cluster,
                    events.stream().filter(event -> !isAfterwards(event)).toList(),
                    ofCluster);
            events.stream().filter(FailoverReports::isAfterwards).forEach(event -> addAfterwards(event, ofCluster));
            reports.addAll(ofCluster);
        });
        reports.sort(Comparator.comparing(FailoverReport::began).reversed());
        return reports;
    }

    private static boolean isAfterwards(JournalEvent event) {
        return AFTERWARDS.contains(event.entry().type());
    }

    /** To the failover in which the primary was designated that it is about. */
    private static void addAfterwards(JournalEvent event, List<FailoverReport> oldestFirst) {
        long epoch = number(event, "lostIn")
                .or(() -> number(event, "replacedIn"))
                .or(() -> number(event, "epoch"))
                .orElse(0L);
        for (int index = oldestFirst.size() - 1; index >= 0; index--) {
            FailoverReport report = oldestFirst.get(index);
            if (report.beganIn() <= epoch) {
                oldestFirst.set(index, with(event, report));
                return;
            }
        }
    }

    private static FailoverReport with(JournalEvent event, FailoverReport report) {
        return switch (event.entry().type()) {
            case LOSS_DETERMINED ->
                report.losing(lost(event, former(event, report))).rejoining(rejoined(event, former(event, report)));
            case FORMER_PRIMARY_REJOINED -> report.rejoining(rejoined(event, former(event, report)));
            default -> report.finding(Findings.of(event.entry().evidence()), event.at());
        };
    }

    /** Older journals don't tell. */
    private static NodeId former(JournalEvent event, FailoverReport report) {
        return text(event, "former").map(NodeId::new).or(report::former).orElseThrow();
    }

    private static FailoverReport.Rejoined rejoined(JournalEvent event, NodeId former) {
        return new FailoverReport.Rejoined(
                former,
                text(event, "how").orElse("unknown"),
                number(event, "bytes"),
                number(event, "transactions"),
                text(event, "kept"),
                event.at());
    }

    private static FailoverReport.Lost lost(JournalEvent loss, NodeId former) {
        return new FailoverReport.Lost(
                former,
                number(loss, "bytes"),
                number(loss, "transactions"),
                text(loss, "kept"),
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
                if (end(open).isPresent()) {
                    reports.add(report(cluster, suspected, open));
                    open = new ArrayList<>();
                    suspected = Optional.of(event).filter(last -> type == EventType.PRIMARY_SUSPECTED);
                }
            } else if (type == EventType.FAILOVER_STARTED) {
                open.add(event);
            } else if (type == EventType.PRIMARY_SUSPECTED) {
                suspected = Optional.of(event);
            } else if (type == EventType.PRIMARY_TRUSTED) {
                suspected = Optional.empty();
            }
        }
        if (!open.isEmpty()) {
            reports.add(report(cluster, suspected, open));
        }
    }

    /** How the failover has ended; empty while it goes on. */
    private static Optional<State> end(List<JournalEvent> events) {
        return switch (events.getLast().entry().type()) {
            // Before writes are acknowledged again, the next candidate is sought for the same failover.
            case PRIMARY_SUSPECTED ->
                events.size() > 1 && events.get(events.size() - 2).entry().type() == EventType.FAILOVER_RECOVERING
                        ? Optional.of(State.INTERRUPTED)
                        : Optional.empty();
            case FAILOVER_COMPLETED -> Optional.of(State.COMPLETED);
            case FAILOVER_CANCELLED -> Optional.of(State.CANCELLED);
            case FAILOVER_GIVEN_UP -> Optional.of(State.GIVEN_UP);
            default -> Optional.empty();
        };
    }

    private static FailoverReport report(
            ClusterId cluster, Optional<JournalEvent> suspected, List<JournalEvent> events) {
        JournalEvent start = events.getFirst();
        JournalEvent last = events.getLast();
        Optional<State> ended = end(events);
        State state = ended.orElse(last.entry().type() == EventType.FAILOVER_BLOCKED ? State.BLOCKED : State.RUNNING);
        Map<EventType, JournalEvent> newest = new HashMap<>();
        events.forEach(event -> newest.put(event.entry().type(), event));
        List<JournalEvent> all = new ArrayList<>(suspected.stream().toList());
        all.addAll(events);
        Instant lost = suspected.map(FailoverReports::lostSince).orElse(start.at());
        return new FailoverReport(
                FailoverIds.of(cluster, number(start, "epoch").orElseThrow()),
                cluster,
                state,
                text(start, "kind").orElse("unknown"),
                text(start, "operation").orElse("unknown"),
                start.entry().actor(),
                text(start, "allowDataLoss"),
                node(start),
                Optional.ofNullable(newest.get(EventType.PRIMARY_CHANGED)).flatMap(FailoverReports::node),
                (int) events.stream()
                        .filter(event -> event.entry().type() == EventType.FAILOVER_STARTED)
                        .count(),
                suspected.map(JournalEvent::at),
                start.at(),
                ended.map(end -> last.at()),
                loss(events),
                List.of(),
                List.of(),
                write(events).map(write -> new Verification(write, Optional.empty(), List.of(), List.of())),
                phases(all, ended),
                Optional.ofNullable(newest.get(EventType.FAILOVER_RECOVERING))
                        .map(event -> Duration.between(lost, event.at())),
                all.stream().map(event -> event.revision().value()).toList());
    }

    /** When the loss began that was noticed then; older journals don't tell. */
    private static Instant lostSince(JournalEvent suspicion) {
        return text(suspicion, "lostSince").map(Instant::parse).orElse(suspicion.at());
    }

    /** Another candidate loses nothing more as a rule, and doesn't bring back what was lost with the first. */
    private static Optional<String> loss(List<JournalEvent> events) {
        List<String> told = events.stream()
                .filter(event -> event.entry().type() == EventType.FAILOVER_PROMOTING)
                .flatMap(event -> text(event, "loss").stream())
                .distinct()
                .toList();
        List<String> losses =
                told.stream().filter(loss -> !loss.equals(NOTHING_LOST)).toList();
        return losses.isEmpty() ? told.stream().findFirst() : Optional.of(String.join("; ", losses));
    }

    /** Whether writes work, as far as that has been tried. */
    private static Optional<Write> write(List<JournalEvent> events) {
        Optional<Write> write = Optional.empty();
        boolean tries = false;
        for (JournalEvent event : events) {
            EventType type = event.entry().type();
            if (type == EventType.FAILOVER_RECOVERING) {
                write = Optional.of(Write.VERIFIED);
            } else if (type == EventType.FAILOVER_BLOCKED && tries) {
                write = Optional.of(Write.FAILED);
            }
            tries = type == EventType.FAILOVER_VERIFYING;
        }
        return write;
    }

    /** @param ended by the last of the events, which begins no phase of this failover then */
    static List<Phase> phases(List<JournalEvent> events, Optional<State> ended) {
        List<Phase> phases = new ArrayList<>();
        for (int index = 0; index < events.size() - (ended.isPresent() ? 1 : 0); index++) {
            JournalEvent event = events.get(index);
            Instant began = index == 0 ? lostSince(event) : event.at();
            Optional<Duration> took = index + 1 < events.size()
                    ? Optional.of(Duration.between(began, events.get(index + 1).at()))
                    : Optional.empty();
            phaseBegunBy(event.entry().type()).ifPresent(name -> phases.add(new Phase(name, began, took)));
        }
        return phases;
    }

    static Optional<String> phaseBegunBy(EventType type) {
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

    private static Optional<NodeId> node(JournalEvent event) {
        return text(event, "primary").map(NodeId::new);
    }

    private static Optional<Long> number(JournalEvent event, String key) {
        return text(event, key).map(Long::valueOf);
    }

    static Optional<String> text(JournalEvent event, String key) {
        return Optional.ofNullable(event.entry().evidence().get(key)).map(String::valueOf);
    }
}
