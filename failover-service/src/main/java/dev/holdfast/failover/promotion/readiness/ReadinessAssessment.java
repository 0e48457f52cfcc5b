package dev.holdfast.failover.promotion.readiness;

import dev.holdfast.failover.promotion.model.FailoverReadiness;
import dev.holdfast.failover.promotion.model.FailoverReadiness.Condition;
import dev.holdfast.failover.promotion.model.FailoverReadiness.ConditionType;
import dev.holdfast.failover.promotion.model.FailoverReadiness.DataLoss;
import dev.holdfast.failover.promotion.model.FailoverReadiness.Status;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.reconfiguration.DriftTracker;
import dev.holdfast.failover.promotion.reconfiguration.ParameterRollout;
import dev.holdfast.failover.promotion.safety.CandidateSelector;
import dev.holdfast.failover.promotion.safety.FailoverConditions;
import dev.holdfast.failover.promotion.safety.NodeDiagnosis;
import dev.holdfast.failover.promotion.safety.SlotTracker;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.policy.FailoverPolicy.OnStandbyLoss;
import dev.holdfast.model.policy.Site;
import dev.holdfast.model.postgres.NodeProblem;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.Rejection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Computes {@link FailoverReadiness} with the predicates that a real failover uses. */
public record ReadinessAssessment(FailoverConditions conditions) {

    public FailoverReadiness assess() {
        Optional<NodeId> candidate = new CandidateSelector(conditions)
                .switchoverCandidates().stream().findFirst();
        List<Condition> findings = new ArrayList<>();
        addPolicyObstacles(findings);
        addStandbyObstacles(findings, candidate);
        conditions
                .record()
                .drift()
                .durabilityRisks()
                .forEach(risk -> findings.add(clusterCondition(ConditionType.DURABILITY_WEAKENED, risk)));
        conditions.snapshot().members().forEach(member -> findings.addAll(nodeConditions(member.id())));
        lostSlotConditions(Optional.empty()).forEach(findings::add);
        new SlotTracker(conditions).lossCondition().ifPresent(findings::add);
        new DriftTracker(conditions)
                .subscriptionRisk()
                .ifPresent(risk -> findings.add(clusterCondition(ConditionType.SUBSCRIPTIONS_AT_RISK, "The " + risk)));
        addFailureDomainWarnings(findings);
        findings.sort(Comparator.comparing(Condition::type));

        boolean blocked = findings.stream().anyMatch(Condition::blocking);
        Status status = blocked ? Status.NOT_READY : findings.isEmpty() ? Status.READY : Status.AT_RISK;
        String outcome = blocked || candidate.isEmpty()
                ? "writes would not resume automatically"
                : candidate.get() + " would be promoted";
        // Only its agent sees whether the primary's commits still wait for the quorum.
        boolean unobserved = conditions.freshReport(conditions.primary()).isEmpty();
        DataLoss loss = unobserved && dataLoss() == DataLoss.NONE ? DataLoss.UNKNOWN : dataLoss();
        return new FailoverReadiness(
                status,
                loss,
                candidate,
                "If " + conditions.primary() + " failed now, " + outcome + ", and " + describe(loss, candidate) + ".",
                findings,
                List.of());
    }

    private void addPolicyObstacles(List<Condition> findings) {
        Optional<Rejection> stale = conditions.rejections().staleRecordRejection();
        boolean isRestoring = stale.map(Rejection::code).equals(Optional.of(Rejection.Code.RESTORE_IN_PROGRESS));
        addIfRejected(findings, isRestoring ? ConditionType.RESTORE_IN_PROGRESS : ConditionType.STALE_RECORD, stale);
        FailoverPhase phase = conditions.record().phase();
        if (phase == FailoverPhase.FENCING || !conditions.primaryState().confirmed()) {
            findings.add(clusterCondition(
                    ConditionType.FAILOVER_IN_PROGRESS, "The primary is being replaced (phase " + phase + ")"));
        }
        if (conditions.snapshot().paused()) {
            findings.add(clusterCondition(ConditionType.PAUSED, "Automatic failover is paused"));
        }
        if (conditions.snapshot().verdict() == HealthStatus.UNKNOWN) {
            findings.add(clusterCondition(
                    ConditionType.NO_OBSERVER_QUORUM,
                    "The observers have no verdict on " + conditions.primary()
                            + ", so the loss of its host would not be detected"));
        }
        addIfRejected(findings, ConditionType.BACKOFF, conditions.rejections().backoffRejection());
        addIfRejected(findings, ConditionType.FLAPPING, conditions.rejections().flappingRejection());
    }

    private void addStandbyObstacles(List<Condition> findings, Optional<NodeId> candidate) {
        Optional<Rejection> rejection = conditions
                .rejections()
                .standbysRejection()
                .or(() -> new CandidateSelector(conditions).readyStandbysRejection());
        if (rejection.isPresent()) {
            ConditionType type = switch (rejection.get().code()) {
                case TOO_FEW_STANDBYS -> ConditionType.TOO_FEW_STANDBYS;
                case LAG_ABOVE_MAXIMUM -> ConditionType.LAG_ABOVE_MAXIMUM;
                default -> ConditionType.NO_CANDIDATE;
            };
            addIfRejected(findings, type, rejection);
        } else if (candidate.isPresent() && wouldWaitForStandby(candidate.get())) {
            findings.add(
                    clusterCondition(
                            ConditionType.NO_STANDBY_AFTER_FAILOVER,
                            candidate.get()
                                    + " would be promoted, but commits would wait because it would have no synchronous standby"));
        }
    }

    private void addFailureDomainWarnings(List<Condition> findings) {
        Optional<Site> degraded = conditions.degradedDomain();
        if (degraded.isPresent()) {
            findings.add(clusterCondition(
                    ConditionType.FAILURE_DOMAIN_DEGRADED,
                    "Acknowledged writes may exist only in " + degraded.get() + ", because the guaranteed quorum is "
                            + conditions.primaryState().guaranteed()));
        } else if (findings.stream().noneMatch(Condition::blocking)) {
            new SiteLossAssessment(conditions)
                    .risks()
                    .forEach(risk -> findings.add(clusterCondition(ConditionType.FAILURE_DOMAIN_AT_RISK, risk)));
        }
    }

    boolean wouldWaitForStandby(NodeId candidate) {
        return !conditions.isDeclaredAsync()
                && !conditions.usesFenceHook()
                && conditions.policy().onStandbyLoss() == OnStandbyLoss.WAIT
                && conditions.otherNodes().stream()
                        .filter(node -> !node.equals(candidate) && !conditions.isDelayed(node))
                        .noneMatch(node -> conditions
                                .freshReport(node)
                                .filter(NodeObservation::isConsistentStandby)
                                .isPresent());
    }

    /** Returns a condition for every problem that the node's agent reports, and one for the node's state. */
    private List<Condition> nodeConditions(NodeId node) {
        List<Condition> found = new ArrayList<>();
        conditions
                .freshReport(node)
                .ifPresent(report -> report.conditions().problems().stream()
                        .flatMap(problem ->
                                nodeCondition(node, conditionType(report, problem), problem.description()).stream())
                        .forEach(found::add));
        new ParameterRollout(conditions)
                .rejectionBy(node)
                .flatMap(error -> nodeCondition(node, ConditionType.PARAMETERS_REJECTED, error))
                .ifPresent(found::add);
        stateCondition(node)
                .filter(state -> found.stream().noneMatch(problem -> problem.type() == state.type()))
                .ifPresent(found::add);
        return found;
    }

    private ConditionType conditionType(NodeObservation report, NodeProblem problem) {
        boolean isPrimary = report.node().equals(conditions.primary());
        return switch (problem.type()) {
            case MISCONFIGURED -> {
                if (isPrimary) {
                    yield ConditionType.PRIMARY_MISCONFIGURED;
                }
                // A failover does not depend on a delayed standby.
                yield conditions.isDelayed(report.node())
                        ? ConditionType.STANDBY_UNAVAILABLE
                        : ConditionType.STANDBY_MISCONFIGURED;
            }
            case CONNECTIONS_EXHAUSTED -> ConditionType.CONNECTIONS_EXHAUSTED;
            case AUDIT_FAILED -> ConditionType.AUDIT_FAILED;
            case AHEAD_OF_PRIMARY -> ConditionType.AHEAD_OF_PRIMARY;
            case DRIFT -> ConditionType.DRIFT;
            case STORAGE_STALLED -> ConditionType.STORAGE_STALLED;
            case COMMAND_FAILING ->
                isPrimary || report.upstream().isPresent()
                        ? ConditionType.COMMAND_FAILING
                        : ConditionType.REJOIN_FAILING;
            case REPLICATION_SLOT -> ConditionType.REPLICATION_SLOT;
            case DATA_MISSING -> ConditionType.DATA_MISSING;
            case TASK_FAILING -> ConditionType.TASK_FAILING;
            case CLOCK_SKEW -> ConditionType.CLOCK_SKEW;
            case UNKNOWN -> ConditionType.UNKNOWN_PROBLEM;
        };
    }

    /** Returns the most serious condition that follows from the node's state. */
    private Optional<Condition> stateCondition(NodeId node) {
        Optional<Condition> stalled = conditions
                .writesStalledFor(node)
                .flatMap(time -> nodeCondition(
                        node,
                        ConditionType.STORAGE_STALLED,
                        "has completed no write to storage for " + time.toSeconds() + " s"));
        if (stalled.isPresent()) {
            return stalled;
        }
        Optional<NodeObservation> report = conditions.freshReport(node);
        if (node.equals(conditions.primary())) {
            return conditions.usesFenceHook()
                            || report.filter(NodeObservation::isPrimary).isPresent()
                    ? Optional.empty()
                    : nodeCondition(
                            node,
                            ConditionType.PRIMARY_UNAVAILABLE,
                            report.map(fresh -> "is " + fresh.postgres() + " and does not serve as the primary")
                                    .orElseGet(() -> describeMissingReport(node)));
        }

        if (report.isEmpty()) {
            return nodeCondition(
                    node,
                    ConditionType.STANDBY_UNAVAILABLE,
                    conditions.usesFenceHook() ? "is unreachable" : describeMissingReport(node));
        }
        if (conditions.isDelayed(node)) {
            return nodeCondition(
                    node,
                    ConditionType.STANDBY_DELAYED,
                    "delays replay by " + report.get().conditions().applyDelay().toSeconds()
                            + " s and is outside the quorum");
        }
        if (report.get().upstream().filter(conditions.primary()::equals).isEmpty() && !conditions.usesFenceHook()) {
            return report.get()
                    .conditions()
                    .commandFailure()
                    .flatMap(failure ->
                            nodeCondition(node, ConditionType.REJOIN_FAILING, "cannot follow the primary: " + failure))
                    .or(() -> nodeCondition(
                            node,
                            ConditionType.STANDBY_UNAVAILABLE,
                            "is " + report.get().postgres() + " and does not stream from the primary"));
        }
        CandidateSelector selector = new CandidateSelector(conditions);
        return selector.isFarBehind(node)
                ? nodeCondition(
                        node,
                        ConditionType.REPLAY_BACKLOG,
                        "has " + selector.backlogBytes(node) + " bytes of WAL to receive or replay")
                : Optional.empty();
    }

    /** Returns the conditions for the slots that the promotion of each candidate, or of {@code target}, would lose. */
    public Stream<Condition> lostSlotConditions(Optional<NodeId> target) {
        List<NodeId> candidates =
                target.map(List::of).orElseGet(() -> new CandidateSelector(conditions).switchoverCandidates());
        return new SlotTracker(conditions).promotionConditions(candidates).stream();
    }

    DataLoss dataLoss() {
        if (conditions.reliesOnLease()) {
            return DataLoss.POSSIBLE;
        }
        boolean proven = !conditions.usesFenceHook()
                && !conditions.primaryState().guaranteed().guaranteesNothing()
                && conditions.record().drift().durabilityRisks().isEmpty()
                && !new DriftTracker(conditions).isAuditIncomplete()
                && new DriftTracker(conditions).subscriptionRisk().isEmpty()
                && conditions.rollback().isEmpty()
                && conditions.otherNodes().stream().noneMatch(conditions::isAheadOfPrimary)
                && conditions.rejections().staleRecordRejection().isEmpty();
        return proven ? DataLoss.NONE : DataLoss.UNKNOWN;
    }

    private String describe(DataLoss loss, Optional<NodeId> candidate) {
        return switch (loss) {
            case NONE -> "no acknowledged write would be lost";
            case POSSIBLE ->
                "the most recent writes could be lost"
                        + candidate.map(this::describeLag).orElse("");
            case UNKNOWN -> "no standby is known to have every acknowledged write";
        };
    }

    private String describeLag(NodeId node) {
        OptionalLong lag = new CandidateSelector(conditions).lagBytes(node);
        return lag.isPresent() ? " (" + node + " is " + lag.getAsLong() + " bytes behind)" : "";
    }

    private static void addIfRejected(List<Condition> findings, ConditionType type, Optional<Rejection> rejection) {
        rejection.ifPresent(found -> findings.add(clusterCondition(type, found.reason())));
    }

    private static Condition clusterCondition(ConditionType type, String reason) {
        return Condition.of(type, Optional.empty(), reason);
    }

    private static Optional<Condition> nodeCondition(NodeId node, ConditionType type, String predicate) {
        return Optional.of(Condition.of(type, Optional.of(node), node + " " + predicate));
    }

    private String describeMissingReport(NodeId node) {
        return NodeDiagnosis.of(conditions, node).orElseThrow().finding();
    }
}
