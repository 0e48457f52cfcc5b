package dev.holdfast.failover.promotion;

import dev.holdfast.failover.promotion.FailoverReadiness.Condition;
import dev.holdfast.failover.promotion.FailoverReadiness.ConditionType;
import dev.holdfast.failover.promotion.FailoverReadiness.DataLoss;
import dev.holdfast.failover.promotion.FailoverReadiness.Status;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FailoverPolicy.OnStandbyLoss;
import dev.holdfast.model.replication.Refusal;
import dev.holdfast.model.topology.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Computes {@link FailoverReadiness} with the predicates that a real failover uses. */
record ReadinessAssessment(Situation situation) {

    FailoverReadiness result() {
        Optional<NodeId> candidate =
                new Candidates(situation).successors().stream().findFirst();
        List<Condition> conditions = new ArrayList<>();
        addPolicyObstacles(conditions);
        addStandbyObstacles(conditions, candidate);
        situation
                .record()
                .drift()
                .durabilityRisks()
                .forEach(risk -> conditions.add(cluster(ConditionType.DURABILITY_WEAKENED, risk)));
        situation.snapshot().members().forEach(member -> node(member.id()).ifPresent(conditions::add));
        lostSlots(Optional.empty()).forEach(conditions::add);
        conditions.sort(Comparator.comparing(Condition::type));

        boolean blocked = conditions.stream().anyMatch(Condition::blocking);
        Status status = blocked ? Status.NOT_READY : conditions.isEmpty() ? Status.READY : Status.AT_RISK;
        String outcome = blocked || candidate.isEmpty()
                ? "writes would not resume automatically"
                : candidate.get() + " would be promoted";
        DataLoss loss = dataLoss();
        return new FailoverReadiness(
                status,
                loss,
                candidate,
                "If " + situation.primary() + " failed now, " + outcome + ", and " + describe(loss, candidate) + ".",
                conditions);
    }

    private void addPolicyObstacles(List<Condition> conditions) {
        add(conditions, ConditionType.STALE_RECORD, situation.refusalToRely());
        FailoverPhase phase = situation.record().phase();
        if (phase == FailoverPhase.FENCING || !situation.reign().confirmed()) {
            conditions.add(
                    cluster(ConditionType.FAILOVER_IN_PROGRESS, "The primary is being replaced (phase " + phase + ")"));
        }
        if (situation.snapshot().paused()) {
            conditions.add(cluster(ConditionType.PAUSED, "Automatic failover is paused"));
        }
        if (situation.snapshot().verdict() == HealthStatus.UNKNOWN) {
            conditions.add(cluster(
                    ConditionType.NO_OBSERVER_QUORUM,
                    "The observers have no verdict on " + situation.primary()
                            + ", so the loss of its host would not be detected"));
        }
        add(conditions, ConditionType.BACKOFF, situation.refusalOfBackoff());
        add(conditions, ConditionType.FLAPPING, situation.refusalOfFlapping());
    }

    private void addStandbyObstacles(List<Condition> conditions, Optional<NodeId> candidate) {
        Optional<Refusal> refusal = situation.refusalOfStandbys().or(() -> new Candidates(situation).refusalOfReady());
        if (refusal.isPresent()) {
            ConditionType type = switch (refusal.get().code()) {
                case TOO_FEW_STANDBYS -> ConditionType.TOO_FEW_STANDBYS;
                case LAG_ABOVE_MAXIMUM -> ConditionType.LAG_ABOVE_MAXIMUM;
                default -> ConditionType.NO_CANDIDATE;
            };
            add(conditions, type, refusal);
        } else if (candidate.isPresent() && wouldWaitForStandby(candidate.get())) {
            conditions.add(
                    cluster(
                            ConditionType.NO_STANDBY_AFTER_FAILOVER,
                            candidate.get()
                                    + " would be promoted, but commits would wait because it would have no synchronous standby"));
        }
    }

    private boolean wouldWaitForStandby(NodeId candidate) {
        return !situation.isDeclaredAsync()
                && !situation.isByFence()
                && situation.policy().onStandbyLoss() == OnStandbyLoss.WAIT
                && situation.others().stream()
                        .filter(node -> !node.equals(candidate) && !situation.isDelayed(node))
                        .noneMatch(node -> situation
                                .fresh(node)
                                .filter(AgentReport::isConsistentStandby)
                                .isPresent());
    }

    /** Returns the node's most serious condition. */
    private Optional<Condition> node(NodeId node) {
        Optional<Condition> stalled = situation
                .writesStalledFor(node)
                .flatMap(time -> on(
                        node,
                        ConditionType.STORAGE_STALLED,
                        "has completed no write to storage for " + time.toSeconds() + " s"));
        if (stalled.isPresent()) {
            return stalled;
        }
        Optional<AgentReport> report = situation.fresh(node);
        Optional<String> obstacle = report.flatMap(fresh -> fresh.conditions().obstacle());
        if (node.equals(situation.primary())) {
            return obstacle.flatMap(fault -> on(node, ConditionType.PRIMARY_MISCONFIGURED, fault));
        }

        if (report.isEmpty()) {
            return on(node, ConditionType.STANDBY_UNAVAILABLE, "is unreachable");
        }
        if (situation.isDelayed(node)) {
            return on(
                    node,
                    ConditionType.STANDBY_DELAYED,
                    "delays replay by " + report.get().conditions().applyDelay().toSeconds()
                            + " s and is outside the quorum");
        }
        if (obstacle.isPresent()) {
            return on(node, ConditionType.STANDBY_MISCONFIGURED, obstacle.get());
        }
        if (report.get().upstream().filter(situation.primary()::equals).isEmpty() && !situation.isByFence()) {
            return report.get()
                    .conditions()
                    .commandFailure()
                    .flatMap(failure -> on(node, ConditionType.REJOIN_FAILING, "cannot follow the primary: " + failure))
                    .or(() -> on(
                            node,
                            ConditionType.STANDBY_UNAVAILABLE,
                            "is " + report.get().postgres() + " and does not stream from the primary"));
        }
        Candidates candidates = new Candidates(situation);
        return candidates.isFarBehind(node)
                ? on(
                        node,
                        ConditionType.REPLAY_BACKLOG,
                        "has " + candidates.backlog(node) + " bytes of WAL to receive or replay")
                : Optional.empty();
    }

    /** Returns a condition for each candidate, or for {@code target}, that lacks logical slots of the primary. */
    Stream<Condition> lostSlots(Optional<NodeId> target) {
        List<NodeId> candidates = target.map(List::of).orElseGet(() -> new Candidates(situation).successors());
        return candidates.stream().flatMap(node -> {
            List<String> lost = new ArrayList<>(logicalSlots(situation.primary()));
            lost.removeAll(logicalSlots(node));
            return lost.isEmpty()
                    ? Stream.empty()
                    : on(
                            node,
                            ConditionType.LOGICAL_SLOTS_LOST,
                            "lacks these logical replication slots, which are lost if it is promoted: "
                                    + String.join(", ", lost))
                            .stream();
        });
    }

    private List<String> logicalSlots(NodeId node) {
        return situation
                .newest(node)
                .map(report -> report.conditions().logicalSlots())
                .orElse(List.of());
    }

    private DataLoss dataLoss() {
        if (situation.restsOnLease()) {
            return DataLoss.POSSIBLE;
        }
        boolean proven = !situation.isByFence()
                && !situation.reign().claimed().claimsNothing()
                && situation.record().drift().durabilityRisks().isEmpty()
                && situation.refusalToRely().isEmpty();
        return proven ? DataLoss.NONE : DataLoss.UNKNOWN;
    }

    private String describe(DataLoss loss, Optional<NodeId> candidate) {
        return switch (loss) {
            case NONE -> "no acknowledged write would be lost";
            case POSSIBLE ->
                "the most recent writes could be lost"
                        + candidate
                                .map(node -> " (" + node + " is "
                                        + new Candidates(situation).lag(node).orElse(0) + " bytes behind)")
                                .orElse("");
            case UNKNOWN -> "no standby is known to have every acknowledged write";
        };
    }

    private static void add(List<Condition> conditions, ConditionType type, Optional<Refusal> refusal) {
        refusal.ifPresent(found -> conditions.add(cluster(type, found.reason())));
    }

    private static Condition cluster(ConditionType type, String reason) {
        return Condition.of(type, Optional.empty(), reason);
    }

    private static Optional<Condition> on(NodeId node, ConditionType type, String predicate) {
        return Optional.of(Condition.of(type, Optional.of(node), node + " " + predicate));
    }
}
