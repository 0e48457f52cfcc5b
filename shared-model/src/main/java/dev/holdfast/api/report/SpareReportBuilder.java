package dev.holdfast.api.report;

import static dev.holdfast.api.report.FailoverReportBuilder.stringDetail;

import dev.holdfast.api.report.FailoverReport.RejoinedNode;
import dev.holdfast.api.report.FailoverReport.State;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.replication.ActiveFailover;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds reports from spare activation events. Several activations can run in a cluster at once, so each event
 * identifies its activation.
 */
final class SpareReportBuilder {

    private SpareReportBuilder() {}

    /** Returns whether the event is about a spare rather than a primary. */
    static boolean isSpareEvent(JournalEvent event) {
        return stringDetail(event, "kind")
                .filter(ActiveFailover.Kind.SPARE_ACTIVATION.name()::equals)
                .isPresent();
    }

    /** Builds the reports from spare events only. An activation without a start event is omitted. */
    static List<FailoverReport> fromEvents(List<JournalEvent> oldestFirst) {
        Map<String, List<JournalEvent>> byId = new LinkedHashMap<>();
        oldestFirst.forEach(event -> stringDetail(event, "failover")
                .ifPresent(
                        id -> byId.computeIfAbsent(id, any -> new ArrayList<>()).add(event)));
        List<FailoverReport> reports = new ArrayList<>();
        byId.forEach((id, events) -> events.getFirst()
                .entry()
                .cluster()
                .filter(cluster -> isStartEvent(events.getFirst()))
                .ifPresent(cluster -> reports.add(buildReport(id, cluster, events))));
        return reports;
    }

    /** If no hook has to be called, a spare is activated immediately, without a separate start event. */
    private static boolean isStartEvent(JournalEvent event) {
        EventType type = event.entry().type();
        return type == EventType.FAILOVER_STARTED || type == EventType.SPARE_ACTIVATED;
    }

    private static Optional<State> finalState(JournalEvent event) {
        return switch (event.entry().type()) {
            case SPARE_ACTIVATED -> Optional.of(State.COMPLETED);
            case FAILOVER_ABORTED -> Optional.of(State.ABORTED);
            default -> Optional.empty();
        };
    }

    private static FailoverReport buildReport(String id, ClusterId cluster, List<JournalEvent> events) {
        JournalEvent start = events.getFirst();
        Optional<NodeId> replacedNode = stringDetail(start, "formerPrimary").map(NodeId::new);
        List<JournalEvent> steps = new ArrayList<>();
        Optional<State> ended = Optional.empty();
        List<RejoinedNode> rejoined = new ArrayList<>();
        for (JournalEvent event : events) {
            boolean isStep =
                    FailoverReportBuilder.phaseStartedBy(event.entry().type()).isPresent()
                            || finalState(event).isPresent();
            if (ended.isEmpty() && isStep) {
                steps.add(event);
                ended = finalState(event);
            }
            if (event.entry().type() == EventType.NODE_REJOINED) {
                replacedNode
                        .filter(node -> event.entry().node().equals(Optional.of(node)))
                        .ifPresent(node -> rejoined.add(toRejoinedNode(node, event)));
            }
        }
        boolean isBlocked = events.getLast().entry().type() == EventType.FAILOVER_BLOCKED;
        JournalEvent last = steps.getLast();
        return FailoverReportCopy.builder()
                .id(id)
                .cluster(cluster)
                .state(ended.orElse(isBlocked ? State.BLOCKED : State.RUNNING))
                .kind(ActiveFailover.Kind.SPARE_ACTIVATION.name())
                .operation(stringDetail(start, "operation").orElse("unknown"))
                .startedBy(start.entry().actor())
                .formerPrimary(replacedNode)
                .primary(ended.filter(State.COMPLETED::equals)
                        .flatMap(state -> last.entry().node()))
                .attempts(1)
                .startedAt(start.at())
                .endedAt(ended.map(state -> last.at()))
                .dataLoss(List.of())
                .rejoined(rejoined)
                .phases(FailoverReportBuilder.buildPhases(steps, ended))
                .revisions(
                        events.stream().map(event -> event.revision().value()).toList())
                .build();
    }

    private static RejoinedNode toRejoinedNode(NodeId replacedNode, JournalEvent event) {
        return new RejoinedNode(
                replacedNode,
                event.entry().message(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                event.at());
    }
}
