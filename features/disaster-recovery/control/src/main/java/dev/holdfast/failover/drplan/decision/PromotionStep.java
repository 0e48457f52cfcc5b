package dev.holdfast.failover.drplan.decision;

import dev.holdfast.failover.drplan.model.DrStep;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.model.replication.ActiveFailover;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.operation.StepResult;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.operation.OperationStep;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Switches or fails over a primary. Each attempt stores the cluster's epoch before it sends its request for that epoch,
 * so a repeated request is rejected as stale.
 */
public final class PromotionStep extends DeclaredStep {

    /** The checkpoint that says whether every promotion during the step was proven to lose no acknowledged write. */
    public static final String LOSSLESS = "lossless";

    /** The checkpoint of a step that found the primary at its destination, and so exercised nothing. */
    public static final String NO_EFFECT = "noEffect";

    private static final String FORMER_PRIMARY = "formerPrimary";
    private static final String STARTED_AT = "firstStartedAt";
    private static final int MAX_PROMOTIONS = 100;

    private final DrStep.Promotion promotion;
    private final Optional<PrimaryRecord> record;

    PromotionStep(RunSnapshot snapshot, OperationStep step) {
        super(snapshot, step);
        this.promotion = declared.promotion().orElseThrow();
        this.record = snapshot.view().primary(promotion.cluster()).map(ClusterPrimary::record);
    }

    private String epochKey() {
        return "epochOfAttempt" + step.attempts();
    }

    @Override
    public Map<String, String> checkpoint() {
        if (record.isEmpty()) {
            return Map.of();
        }
        PrimaryRecord current = record.get();
        if (stored(FORMER_PRIMARY).isEmpty()) {
            // A failover that is already running may do this step's work, so its former primary counts.
            NodeId former = acceptsWrites(current)
                    ? current.primaryState().primary()
                    : current.activeFailover()
                            .map(ActiveFailover::formerPrimary)
                            .orElse(current.primaryState().primary());
            return Map.of(
                    FORMER_PRIMARY,
                    former.value(),
                    STARTED_AT,
                    snapshot.view().now().toString());
        }
        if (hasArrived(current)) {
            return primaryIsFormer(current)
                    ? Map.of(NO_EFFECT, "true")
                    : Map.of(LOSSLESS, Boolean.toString(wasLossless()));
        }
        return stored(epochKey()).isEmpty() && !isPromoting(current)
                ? Map.of(epochKey(), Long.toString(current.fencingToken().epoch()))
                : Map.of();
    }

    private static boolean acceptsWrites(PrimaryRecord current) {
        return current.phase() == FailoverPhase.STEADY || current.phase() == FailoverPhase.RECOVERING;
    }

    private static boolean isPromoting(PrimaryRecord current) {
        return switch (current.phase()) {
            case FENCING, PROMOTING, REPOINTING, VERIFYING -> true;
            case STEADY, SUSPECTED, BLOCKED, RECOVERING -> false;
        };
    }

    private boolean primaryIsFormer(PrimaryRecord current) {
        return stored(FORMER_PRIMARY)
                .equals(Optional.of(current.primaryState().primary().value()));
    }

    private boolean hasArrived(PrimaryRecord current) {
        if (!acceptsWrites(current)) {
            return false;
        }
        return promotion.hasDestination()
                ? snapshot.view()
                        .node(current.primaryState().primary())
                        .filter(node -> promotion.accepts(node.id(), node.region()))
                        .isPresent()
                : !primaryIsFormer(current);
    }

    private boolean wasLossless() {
        JournalFilter filter = JournalFilter.of(Set.of(EventType.FAILOVER_PROMOTING), Optional.of(promotion.cluster()))
                .withFrom(stored(STARTED_AT).map(Instant::parse));
        List<JournalEvent> promotions = snapshot.view().journal(filter, Optional.empty(), MAX_PROMOTIONS);
        return !promotions.isEmpty()
                && promotions.stream()
                        .allMatch(event -> ActiveFailover.NO_DATA_LOSS.equals(
                                event.entry().evidence().get("dataLossSummary")));
    }

    /** Returns the stored epoch of this attempt, as long as it is current. */
    private Optional<Long> requestEpoch(PrimaryRecord current) {
        return stored(epochKey())
                .map(Long::valueOf)
                .filter(epoch -> epoch == current.fencingToken().epoch());
    }

    @Override
    public Optional<StepResult> evaluate() {
        if (record.isEmpty()) {
            return failed("Cluster " + promotion.cluster() + " does not exist or has no primary.");
        }
        PrimaryRecord current = record.get();
        NodeId primary = current.primaryState().primary();
        if (hasArrived(current)) {
            return succeeded(
                    primaryIsFormer(current)
                            ? "%s is already the primary of %s.".formatted(primary, promotion.cluster())
                            : "%s replaced %s as the primary of %s and accepts writes."
                                    .formatted(primary, stored(FORMER_PRIMARY).orElseThrow(), promotion.cluster()));
        }
        if (isPromoting(current)) {
            return Optional.empty();
        }
        if (requestEpoch(current).isEmpty()) {
            return failed(
                    "The %s did not promote %s: the primary is %s and the phase is %s. See `holdfast get failovers`."
                            .formatted(step.kind(), promotion.describeDestination(), primary, current.phase()));
        }
        if (promotion.region().isPresent() && bestStandbyInRegion(current).isEmpty()) {
            return failed("Cluster %s has no healthy, eligible standby in region %s."
                    .formatted(promotion.cluster(), promotion.region().get()));
        }
        return failure(PlanAction.Promote.class).or(() -> skipIfStopping("Stopped before the primary was replaced."));
    }

    @Override
    public Optional<String> progress() {
        return progressOf(PlanAction.Promote.class);
    }

    private Optional<NodeId> bestStandbyInRegion(PrimaryRecord current) {
        StateView view = snapshot.view();
        return view.nodesOf(promotion.cluster()).stream()
                .filter(node -> promotion.region().equals(Optional.of(node.region())))
                .filter(node -> !node.id().equals(current.primaryState().primary()) && isCandidate(view, node))
                .min(Comparator.comparing((Node node) ->
                                !current.primaryState().guaranteed().standbys().contains(node.id()))
                        .thenComparingInt(node -> -node.failover().priority()))
                .map(Node::id);
    }

    /** Returns whether the node may be promoted, as far as the store knows. */
    static boolean isCandidate(StateView view, Node node) {
        return !node.failover().nofailover()
                && node.adminState() == AdminState.ENABLED
                && view.health(node.id()).filter(NodeHealth::routable).isPresent();
    }

    @Override
    public Optional<PlanCall> action() {
        return record.filter(current -> !isPromoting(current))
                .flatMap(current -> requestEpoch(current)
                        .map(epoch -> request(epoch, promotion.target().or(() -> bestStandbyInRegion(current)))))
                .flatMap(request -> call(new PlanAction.Promote(promotion.cluster(), request)));
    }

    private OperatorRequest request(long epoch, Optional<NodeId> target) {
        String operator = snapshot.graph().operation().startedBy();
        String reason = snapshot.reason()
                + snapshot.run().reason().map(given -> ": " + given).orElse("");
        boolean allowDataLoss =
                promotion.allowDataLoss() && snapshot.run().drill().isEmpty();
        return declared.kind() == DrStep.Kind.SWITCHOVER
                ? new OperatorRequest.Switchover(epoch, operator, target, reason)
                : new OperatorRequest.Failover(epoch, operator, target, allowDataLoss, reason);
    }
}
