package dev.holdfast.failover.promotion;

import dev.holdfast.failover.promotion.AgentReport.Role;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.OpenLoss;
import dev.holdfast.model.replication.OrderNumber;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Refusal;
import dev.holdfast.model.replication.Reign;
import dev.holdfast.model.topology.NodeId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides what happens to a cluster's primary: follows the {@link FailoverEdges} as far as the facts carry, fits the
 * replication settings, and tells which orders belong to the outcome.
 *
 * <p>Whoever carries a decision out stores its record by compare-and-set first, and gives the orders only when that
 * succeeded. Any controller may decide again on what is stored: orders repeat, and do no harm.
 */
public final class FailoverDecider {

    /** Each phase is passed once at most with the same facts; more would be a circle in the table. */
    private static final int MOST_EDGES = 12;

    private final Rules rules;

    public FailoverDecider() {
        this(Rules.SOUND);
    }

    /** Only for tests that break a rule. */
    public FailoverDecider(Rules rules) {
        this.rules = rules;
    }

    public FailoverDecision decide(FailoverSnapshot snapshot) {
        PrimaryRecord before = snapshot.record();
        Situation situation = new Situation(snapshot, rules);
        List<FailoverEvent> events = new ArrayList<>();
        List<FailoverEdge> taken = new ArrayList<>();
        Optional<Refusal> refused =
                snapshot.request().flatMap(request -> Requests.refusal(new Situation(snapshot, rules), request));
        refused.ifPresent(refusal ->
                events.add(new FailoverEvent(EventType.FAILOVER_REFUSED, refusal.toString(), evidence(snapshot))));
        if (refused.isPresent()) {
            situation = situation.withoutRequest();
        }
        if (situation.snapshot().request().orElse(null) instanceof OperatorRequest.AcknowledgeFlapping acknowledged) {
            events.add(new FailoverEvent(
                    EventType.FAILOVERS_ACKNOWLEDGED,
                    acknowledged.operator() + " has looked into the failovers",
                    evidence(snapshot)));
            situation = situation.with(situation.record().withFailovers(List.of()));
        }
        if (situation.snapshot().request().orElse(null) instanceof OperatorRequest.Degrade degrade
                && new ReplicationSettings(situation).lacksStandbys()) {
            events.add(degraded(situation, degrade.operator() + " requested it: " + degrade.reason()));
            situation = situation
                    .with(situation.record().with(new ReplicationSettings(situation).degraded()))
                    .withoutRequest();
        }
        situation = NodeServicing.asked(situation, events);
        for (Optional<FailoverEdge> edge = edge(situation); edge.isPresent(); edge = edge(situation)) {
            Situation left = situation;
            situation = moved(left, edge.get());
            taken.add(edge.get());
            events.add(event(left, situation, edge.get()));
            if (taken.size() > MOST_EDGES) {
                throw new IllegalStateException("the edges lead in a circle: " + taken);
            }
        }
        Optional<Refusal> inaction = inaction(situation);
        situation = kept(situation, before, events);
        if (!situation.record().equals(before)) {
            OrderNumber number = situation.record().number();
            situation = situation.with(situation
                    .record()
                    .at(new OrderNumber(number.epoch(), before.number().step() + 1)));
        }
        return new FailoverDecision(
                before, situation.record(), new FailoverOrders(situation).orders(), events, taken, inaction, refused);
    }

    /** Why no failover would begin by itself if the primary were found lost now; empty when one would. */
    public Optional<Refusal> refusalToBegin(FailoverSnapshot snapshot) {
        return new Situation(snapshot.withoutPrimary(), rules).refusalToBegin();
    }

    /** Returns whether an automatic failover would succeed if the primary failed now, and what could be lost. */
    public FailoverReadiness readiness(FailoverSnapshot snapshot) {
        return new ReadinessAssessment(new Situation(snapshot, rules)).result();
    }

    /** Returns what the caller of the snapshot's request should know although it is accepted. */
    public List<String> warnings(FailoverSnapshot snapshot) {
        Situation situation = new Situation(snapshot, rules);
        OperatorRequest request = snapshot.request().orElse(null);
        if (request instanceof OperatorRequest.Switchover || request instanceof OperatorRequest.Failover) {
            return new ReadinessAssessment(situation)
                    .lostSlots(request.wanted())
                    .map(FailoverReadiness.Condition::reason)
                    .toList();
        }
        return request instanceof OperatorRequest.Degrade && !new ReplicationSettings(situation).lacksStandbys()
                ? List.of("Nothing was changed, because commits are not waiting for a standby")
                : List.of();
    }

    private static FailoverEvent degraded(Situation situation, String cause) {
        return new FailoverEvent(
                EventType.DURABILITY_DEGRADED,
                situation.primary() + " acknowledges commits without a standby until one has caught up, because "
                        + cause,
                evidence(situation.snapshot()));
    }

    private static Optional<FailoverEdge> edge(Situation situation) {
        return FailoverEdges.TABLE.edges().stream()
                .filter(edge -> edge.from() == situation.record().phase())
                .filter(edge -> edge.guard().holds(situation))
                .findFirst();
    }

    /** A request is used up by the edge that it brings about. */
    private static Situation moved(Situation situation, FailoverEdge edge) {
        Optional<Refusal> reason =
                edge.to() == FailoverPhase.BLOCKED ? Optional.of(reason(situation)) : Optional.empty();
        PrimaryRecord next =
                edge.work().done(situation).in(edge.to(), situation.snapshot().now(), reason);
        return situation.with(next).withoutRequest();
    }

    private static Refusal reason(Situation situation) {
        return situation.refusalToRely().orElseGet(() -> reasonOfPhase(situation));
    }

    private static Refusal reasonOfPhase(Situation situation) {
        return switch (situation.record().phase()) {
            case VERIFYING ->
                new Refusal(
                        Refusal.Code.VERIFICATION_FAILED,
                        situation
                                .snapshot()
                                .verification()
                                .map(FailoverSnapshot.Verification::detail)
                                .orElse("no row could be written through " + situation.primary()));
            case FENCING -> new Candidates(situation).refusal().orElseThrow();
            case STEADY, SUSPECTED, PROMOTING, REPOINTING, RECOVERING, BLOCKED ->
                situation.refusalToBegin().orElseThrow();
        };
    }

    /** Why the primary isn't replaced although something is wrong with it. */
    private static Optional<Refusal> inaction(Situation situation) {
        return switch (situation.record().phase()) {
            case FENCING -> new Candidates(situation).refusal();
            case BLOCKED -> situation.record().blocked();
            case SUSPECTED -> situation.refusalToBegin();
            case REPOINTING -> waiting(situation);
            case STEADY, PROMOTING, VERIFYING, RECOVERING -> Optional.empty();
        };
    }

    /** Writes wait for as long as too few standbys follow: that is what quorum durability means, and an operator should know. */
    private static Optional<Refusal> waiting(Situation situation) {
        return Optional.of(situation)
                .filter(waits -> waits.hasLasted(waits.policy().timing().promote()))
                .map(waits -> new Refusal(
                        Refusal.Code.TOO_FEW_STANDBYS,
                        "writes wait on " + waits.primary() + " until "
                                + waits.reign().wanted() + " follow it, or until POST …/failover/degrade"));
    }

    /** What changes without any edge: the reason to be blocked, settings, lease, and doubts that are settled. */
    private Situation kept(Situation situation, PrimaryRecord before, List<FailoverEvent> events) {
        PrimaryRecord record = situation.record();
        switch (record.phase()) {
            case BLOCKED -> {
                Optional<Refusal> now = situation.refusalToBegin();
                boolean other = now.isPresent()
                        && !situation.isBlockedByItsWrites()
                        && record.blocked()
                                .map(Refusal::code)
                                .filter(now.get().code()::equals)
                                .isEmpty();
                if (other) {
                    events.add(new FailoverEvent(
                            EventType.FAILOVER_BLOCKED, now.get().toString(), evidence(situation.snapshot())));
                    record = record.in(FailoverPhase.BLOCKED, record.since(), now);
                }
            }
            case STEADY, REPOINTING, VERIFYING, RECOVERING -> {
                Reign settings = new ReplicationSettings(situation).next();
                if (settings.wanted().claimsNothing()
                        && !record.reign().wanted().claimsNothing()
                        && !situation.isDeclaredAsync()) {
                    events.add(degraded(situation, "no standby is connected and onStandbyLoss is DEGRADE"));
                }
                if (!settings.equals(record.reign())) {
                    events.add(new FailoverEvent(
                            EventType.REPLICATION_CHANGED,
                            "claimed " + settings.claimed() + ", PostgreSQL is told " + settings.wanted(),
                            evidence(situation.snapshot())));
                }
                record = NodeServicing.settled(
                        situation, withoutSettledDoubts(situation, record.with(settings), events), events);
                record = new ParameterRollout(situation.with(record)).advanced(events);
                record = Losses.withoutDetermined(situation, leased(situation, record, events), events);
            }
            case FENCING -> {
                record = NodeServicing.givenUp(situation, withEndOfLeases(situation, before, events), events);
                record = new CatchUp(situation.with(record)).advanced(events);
            }
            case SUSPECTED -> {}
            case PROMOTING -> record = NodeServicing.givenUp(situation, record, events);
        }
        if (situation.refusalToRely().isEmpty()) {
            record = record.with(new DriftTracker(situation.with(record)).next(events));
        }
        return situation.with(withDownSince(situation, record, events));
    }

    /** While another is sought, it doesn't matter any more. */
    private static PrimaryRecord withDownSince(Situation situation, PrimaryRecord record, List<FailoverEvent> events) {
        Optional<Instant> since = new Absence(situation).since();
        boolean isSought = record.phase() == FailoverPhase.FENCING || record.phase() == FailoverPhase.PROMOTING;
        if (isSought
                || since.equals(record.reign().downSince())
                || situation.refusalToRely().isPresent()) {
            return record;
        }
        events.add(
                since.isPresent()
                        ? new FailoverEvent(
                                EventType.PRIMARY_STOPPED,
                                "PostgreSQL doesn't run on " + situation.primary() + "; it is started in its place",
                                evidence(situation.snapshot()))
                        : new FailoverEvent(
                                EventType.PRIMARY_RESTARTED,
                                "PostgreSQL runs on " + situation.primary() + " again",
                                evidence(situation.snapshot())));
        return record.with(record.reign().withDownSince(since));
    }

    private static PrimaryRecord withoutSettledDoubts(
            Situation situation, PrimaryRecord record, List<FailoverEvent> events) {
        Set<NodeId> doubtful = new HashSet<>(record.doubtful());
        doubtful.removeIf(node -> {
            boolean cloned = situation.follows(node)
                    && situation
                            .fresh(node)
                            .flatMap(report -> report.upkeep().clonedBy())
                            .filter(number -> NodeServicing.isClonedSince(record, node, number))
                            .isPresent();
            if (cloned) {
                events.add(new FailoverEvent(
                        EventType.NODE_CLONED, node + " has been cloned", evidence(situation.snapshot())));
            }
            return cloned;
        });
        return NodeServicing.withoutEndedClones(situation, record.withDoubtful(doubtful));
    }

    private static PrimaryRecord leased(Situation situation, PrimaryRecord record, List<FailoverEvent> events) {
        Optional<Reign.Lease> lease = Leases.kept(situation.with(record));
        if (!lease.equals(record.reign().lease())) {
            String told = lease.map(
                            next -> record.reign().primary() + (next.taken() ? " takes writes" : " is to take writes")
                                    + " only under leases of at most " + next.longest())
                    .orElse(record.reign().primary() + " needs no lease");
            events.add(new FailoverEvent(EventType.REPLICATION_CHANGED, told, evidence(situation.snapshot())));
        }
        return record.with(record.reign().withLease(lease));
    }

    /** From the moment on when a new epoch is found in the store, no lease of an older one is granted. */
    private static PrimaryRecord withEndOfLeases(
            Situation situation, PrimaryRecord before, List<FailoverEvent> events) {
        PrimaryRecord record = situation.record();
        Optional<Instant> end = Leases.end(before, record, situation.snapshot().now());
        if (end.isEmpty()) {
            return record;
        }
        Reign.Lease lease = record.reign().lease().orElseThrow();
        events.add(new FailoverEvent(
                EventType.REPLICATION_CHANGED,
                "the last lease of " + record.reign().primary() + " runs out at " + end.get() + " at the latest",
                evidence(situation.snapshot())));
        return record.with(record.reign().withLease(Optional.of(new Reign.Lease(lease.longest(), lease.taken(), end))));
    }

    private static FailoverEvent event(Situation before, Situation after, FailoverEdge edge) {
        String blocked = after.record().blocked().map(refusal -> "; " + refusal).orElse("");
        Map<String, String> evidence = evidence(after.snapshot());
        if (edge.work() == FailoverWork.DESIGNATE) {
            evidence.put("loss", loss(before, after, edge));
        }
        if (edge.to() == FailoverPhase.SUSPECTED) {
            evidence.put("lostSince", new Absence(before).firstSign().toString());
        }
        return new FailoverEvent(
                edge.event(),
                edge.from() + " to " + edge.to() + ": " + edge.guard().description() + blocked,
                evidence);
    }

    /** What the promotion may lose, as far as can be known before the former primary is back. */
    private static String loss(Situation before, Situation after, FailoverEdge edge) {
        if (after.isByFence()) {
            return edge.guard() == FailoverGuard.CANDIDATE_PROVEN
                    ? "what the fenced primary had not handed on, which the service knows"
                    : "unknown";
        }
        boolean mayLose = after.record().openLosses().stream()
                .filter(loss -> !loss.proven())
                .map(OpenLoss::former)
                .anyMatch(node -> before.record()
                        .handover()
                        .filter(handover -> handover.former().equals(node))
                        .isPresent());
        if (!mayLose) {
            return "no acknowledged write";
        }
        List<String> risks = after.record().drift().durabilityRisks();
        if (!risks.isEmpty()) {
            return "unknown, because durability was weakened: " + String.join("; ", risks);
        }
        OptionalLong lag = new Candidates(before).lag(after.primary());
        return lag.isPresent()
                ? lag.getAsLong() + " bytes of what the former primary was last known to have, and what it wrote since"
                : "unknown";
    }

    static Map<String, String> evidence(FailoverSnapshot snapshot) {
        PrimaryRecord record = snapshot.record();
        Map<String, String> evidence = new TreeMap<>();
        evidence.put("epoch", Long.toString(record.number().epoch()));
        evidence.put("primary", record.reign().primary().value());
        evidence.put("verdict", snapshot.verdict().name());
        evidence.put("claimed", record.reign().claimed().toString());
        record.handover().ifPresent(handover -> {
            evidence.put("kind", handover.kind().name());
            evidence.put("operation", handover.kind() + ", " + handover.cause());
            handover.allowDataLoss().ifPresent(reason -> evidence.put("allowDataLoss", reason));
        });
        snapshot.reports()
                .forEach((node, report) -> evidence.put(
                        "node." + node,
                        report.postgres() + " " + report.role() + " at " + report.position()
                                + (report.role() == Role.STANDBY && report.detached() ? ", detached" : "") + ", epoch "
                                + report.accepted().epoch() + ", "
                                + report.age().toMillis() + " ms ago"));
        return evidence;
    }
}
