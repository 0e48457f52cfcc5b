package dev.holdfast.health.publication;

import dev.holdfast.health.verdict.VerdictDecider;
import dev.holdfast.health.verdict.VerdictSnapshot;
import dev.holdfast.health.watch.LocalOpinion;
import dev.holdfast.health.watch.RestoredState;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Reconciles all verdicts and records lost observers after the voters change. Also reconciles individual nodes after
 * they are redeclared.
 *
 * <p>It plans on a snapshot and decides again inside each transaction. Several replicas can therefore reconcile
 * concurrently, and only one of them records each verdict or loss.
 */
record VerdictReconciler(ObserverId self, ClusterStateStore store, MissedVoters voters) {

    /** An observer without a heartbeat for this long is not expected to return under the same ID. */
    private static final Duration OBSERVER_RETENTION = Duration.ofDays(7);

    /** There are rarely more loss events than this since an observer's last heartbeat. */
    private static final int MAX_LOSS_EVENTS = 1_000;

    private static final String OBSERVER = "observer";

    private static final String LAST_HEARTBEAT = "lastHeartbeat";

    /**
     * The work of one reconciliation.
     *
     * @param revision the revision that the plan is based on
     * @param ownOpinions this observer's stored opinions
     * @param outdatedVerdicts nodes whose verdict does not match the votes
     * @param lost dead observers whose loss is not in the journal
     * @param expired observers that have been dead for longer than the retention period
     */
    record Plan(
            Revision revision,
            List<LocalOpinion> ownOpinions,
            List<NodeId> outdatedVerdicts,
            List<ObserverId> lost,
            List<ObserverId> expired) {

        boolean isEmpty() {
            return outdatedVerdicts.isEmpty() && lost.isEmpty() && expired.isEmpty();
        }
    }

    Plan plan() {
        return store.read(view -> {
            List<Observer> observers = voters.read(view);
            List<Node> nodes = view.nodes();
            List<NodeOpinion> opinions = view.opinions();
            List<ObserverId> lost = observers.stream()
                    .filter(observer -> isUnrecordedLoss(view, observer))
                    .map(Observer::id)
                    .toList();
            List<ObserverId> expired = observers.stream()
                    .filter(observer -> isExpired(view, observer))
                    .map(Observer::id)
                    .toList();
            return new Plan(
                    view.revision(),
                    RestoredState.opinionsOf(self, nodes, opinions),
                    outdatedVerdicts(view.now(), observers, nodes, opinions, view.health()),
                    lost,
                    expired);
        });
    }

    /** Plans for only these nodes. The cost depends on their number, not on the total number of nodes. */
    Plan planFor(Set<NodeId> nodeIds) {
        return store.read(view -> {
            List<Node> nodes = view.nodes(nodeIds);
            List<NodeOpinion> opinions = view.opinionsOn(nodeIds);
            List<NodeHealth> health = view.health(nodeIds);
            return new Plan(
                    view.revision(),
                    RestoredState.opinionsOf(self, nodes, opinions),
                    outdatedVerdicts(view.now(), voters.read(view), nodes, opinions, health),
                    List.of(),
                    List.of());
        });
    }

    private static List<NodeId> outdatedVerdicts(
            Instant now,
            List<Observer> observers,
            List<Node> nodes,
            List<NodeOpinion> opinions,
            List<NodeHealth> verdicts) {
        Map<NodeId, List<NodeOpinion>> byNode = opinions.stream().collect(Collectors.groupingBy(NodeOpinion::node));
        Map<NodeId, NodeHealth> health =
                verdicts.stream().collect(Collectors.toMap(NodeHealth::node, Function.identity()));
        return nodes.stream()
                .map(Node::id)
                .filter(node -> VerdictDecider.decide(new VerdictSnapshot(
                                node,
                                now,
                                observers,
                                byNode.getOrDefault(node, List.of()),
                                Optional.ofNullable(health.get(node))))
                        .change()
                        .isPresent())
                .toList();
    }

    /** Executes what still applies, in short transactions. Returns the new verdicts. */
    List<NodeHealth> execute(Plan plan) {
        if (!plan.lost().isEmpty() || !plan.expired().isEmpty()) {
            Set<ObserverId> lost = Set.copyOf(plan.lost());
            Set<ObserverId> expired = Set.copyOf(plan.expired());
            store.change(change -> {
                List<Observer> observers = change.observers();
                observers.stream()
                        .filter(observer -> lost.contains(observer.id()) && isUnrecordedLoss(change, observer))
                        .forEach(observer -> recordLoss(change, observer));
                observers.stream()
                        .filter(observer -> expired.contains(observer.id()) && isExpired(change, observer))
                        .forEach(observer -> change.deleteObserver(observer.id()));
                return observers.size();
            });
        }
        List<NodeHealth> verdicts = new ArrayList<>();
        for (List<NodeId> batch : plan.outdatedVerdicts().stream()
                .gather(Gatherers.windowFixed(VerdictRecorder.BATCH_SIZE))
                .toList()) {
            verdicts.addAll(store.<List<NodeHealth>>change(
                    change -> VerdictRecorder.decideAndRecord(change, voters.read(change), change.nodes(batch))));
        }
        return verdicts;
    }

    /** A loss is identified by the observer and its last heartbeat, and is recorded once. */
    private static boolean isUnrecordedLoss(StateView view, Observer observer) {
        if (observer.live() || isExpired(view, observer)) {
            return false;
        }
        JournalFilter since = JournalFilter.ALL
                .withTypes(Set.of(EventType.OBSERVER_LOST))
                // The store's clock may have moved backward since then.
                .withFrom(Optional.of(observer.heartbeatAt()).filter(at -> at.isBefore(view.now())));
        return view.journal(since, Optional.empty(), MAX_LOSS_EVENTS).stream()
                .map(event -> event.entry().evidence())
                .noneMatch(evidence -> observer.id().value().equals(evidence.get(OBSERVER))
                        && observer.heartbeatAt().toString().equals(evidence.get(LAST_HEARTBEAT)));
    }

    private static void recordLoss(StateChange change, Observer observer) {
        String message = "Observer %s at %s has sent no heartbeat since %s; its opinions no longer count"
                .formatted(observer.id(), observer.location(), observer.heartbeatAt());
        change.record(JournalEntry.of(EventType.OBSERVER_LOST, VerdictRecorder.ACTOR, message)
                .with(Map.of(
                        OBSERVER,
                        observer.id().value(),
                        "location",
                        observer.location(),
                        LAST_HEARTBEAT,
                        observer.heartbeatAt().toString())));
    }

    private static boolean isExpired(StateView view, Observer observer) {
        return !observer.live()
                && Duration.between(observer.heartbeatAt(), view.now()).compareTo(OBSERVER_RETENTION) > 0;
    }
}
