package dev.holdfast.failover.promotion;

import dev.holdfast.failover.promotion.AgentReport.Postgres;
import dev.holdfast.failover.promotion.AgentReport.Role;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FailoverPolicy;
import dev.holdfast.model.replication.FailoverPolicy.Durability;
import dev.holdfast.model.replication.FailoverPolicy.OnCrash;
import dev.holdfast.model.replication.Handover;
import dev.holdfast.model.replication.Position;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Promotable;
import dev.holdfast.model.replication.Refusal;
import dev.holdfast.model.replication.Reign;
import dev.holdfast.model.replication.Synchronous;
import dev.holdfast.model.topology.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The questions that guards, work and orders ask of the facts. */
record Situation(FailoverSnapshot snapshot, Rules rules) {

    PrimaryRecord record() {
        return snapshot.record();
    }

    Reign reign() {
        return record().reign();
    }

    NodeId primary() {
        return reign().primary();
    }

    FailoverPolicy policy() {
        return snapshot.policy();
    }

    /** Whether the cluster is to be async; it is once {@link #restsOnLease}. */
    boolean isDeclaredAsync() {
        return policy().durability() == Durability.ASYNC;
    }

    /** Async: no standby has to have what the primary acknowledges, and only its lease bounds how long it does. */
    boolean restsOnLease() {
        return reign().restsOnLease();
    }

    /** The old primary is proven harmless by the word of whoever fenced it, and by nothing else. */
    boolean isByFence() {
        return policy().durability() == Durability.FENCE;
    }

    /** Nothing is claimed of what standbys hold. */
    boolean isWithoutClaims() {
        return restsOnLease() || isByFence();
    }

    Situation with(PrimaryRecord next) {
        return new Situation(snapshot.with(next), rules);
    }

    Situation withoutRequest() {
        return new Situation(snapshot.withoutRequest(), rules);
    }

    Optional<Member> member(NodeId node) {
        return snapshot.members().stream()
                .filter(member -> member.id().equals(node))
                .findFirst();
    }

    List<NodeId> others() {
        return snapshot.members().stream()
                .map(Member::id)
                .filter(node -> !node.equals(primary()))
                .toList();
    }

    Optional<AgentReport> newest(NodeId node) {
        return Optional.ofNullable(snapshot.reports().get(node));
    }

    /** A report young enough to tell what is. */
    Optional<AgentReport> fresh(NodeId node) {
        return newest(node)
                .filter(report -> report.age().compareTo(policy().timing().freshness()) <= 0);
    }

    /** What the node says now, having taken up this epoch. */
    Optional<AgentReport> freshOfEpoch(NodeId node) {
        return fresh(node).filter(this::isOfEpoch);
    }

    boolean isOfEpoch(AgentReport report) {
        return report.accepted().epoch() == record().number().epoch();
    }

    boolean hasLasted(Duration limit) {
        return !snapshot.now().isBefore(record().since().plus(limit));
    }

    /** Certain knowledge of the agent. A fenced primary was stopped by order, and is resumed instead. */
    boolean isPrimaryCrashed() {
        return fresh(primary())
                .filter(report -> report.isDown() && report.postgres() != Postgres.FENCED)
                .isPresent();
    }

    boolean isPrimarySuspect() {
        return !isPrimaryBeingRestarted()
                && (snapshot.verdict() == HealthStatus.UNHEALTHY
                        || (policy().onCrash() == OnCrash.FAIL_OVER && isPrimaryCrashed())
                        || isPrimaryStuck());
    }

    /** Returns whether the primary's agent knows that it cannot commit: its restart takes too long, or its storage has stalled. */
    boolean isPrimaryStuck() {
        return new Absence(this).isTooLong() || writesStalledFor(primary()).isPresent();
    }

    /** Returns how long the node's storage has completed no write; empty if it works or the node is unreachable. */
    Optional<Duration> writesStalledFor(NodeId node) {
        return fresh(node).flatMap(report -> report.conditions().writesStalledFor());
    }

    /** A delayed standby starts no WAL receiver while it delays a commit, so it cannot follow a new primary in time. */
    boolean isDelayed(NodeId node) {
        return newest(node)
                .filter(report -> report.conditions().applyDelay().isPositive())
                .isPresent();
    }

    /**
     * Whether the primary's own agent vouches for it: it answers, and by what it says PostgreSQL runs as the primary of this
     * epoch, takes new sessions, and reaches enough standbys for its writes to be acknowledged. Observers that don't reach it
     * know less than that. Who serves by webhooks has no agent.
     */
    boolean isPrimaryServing() {
        return !isByFence()
                && writesStalledFor(primary()).isEmpty()
                && newest(primary())
                        .filter(report -> isAnswering(report) && report.isPrimary() && isOfEpoch(report))
                        .filter(report -> isWithoutClaims() || isNewlyFollowed() || isAcknowledged(report))
                        .isPresent();
    }

    /**
     * An agent that has proved the observers wrong is believed for longer: what slows them down slows its answers down too, and
     * while they hold the primary lost all the time, each late answer would cost a failover.
     */
    private boolean isAnswering(AgentReport report) {
        Duration silence = policy().timing().freshness().multipliedBy(2);
        return !report.hearing().overdue()
                || (isBlockedByItsService() && report.age().compareTo(silence) <= 0);
    }

    /** The standbys have been told to follow it just now, and need a while. */
    private boolean isNewlyFollowed() {
        return record().phase() == FailoverPhase.REPOINTING
                && !hasLasted(policy().timing().promote());
    }

    /** By the primary's word; while it changes its settings it has none, and the standbys' counts. */
    private boolean isAcknowledged(AgentReport report) {
        Synchronous claimed = reign().claimed();
        return report.sender()
                .map(sender -> claimed.standbys().stream()
                                .filter(sender.flushed()::containsKey)
                                .count()
                        >= claimed.required())
                .orElseGet(this::isFollowedByEnough);
    }

    boolean isPrimaryLost() {
        return isPrimarySuspect() && !isPrimaryServing();
    }

    /** Whether nothing but the word of the primary's agent has kept it from being replaced. */
    boolean isBlockedByItsService() {
        return isBlockedBy(Refusal.Code.PRIMARY_SERVES);
    }

    /** Whether a write that failed is all that is known against the primary. */
    boolean isBlockedByItsWrites() {
        return isBlockedBy(Refusal.Code.VERIFICATION_FAILED)
                && !isPrimarySuspect()
                && refusalToRely().isEmpty();
    }

    private boolean isBlockedBy(Refusal.Code code) {
        return record().blocked().map(Refusal::code).filter(code::equals).isPresent();
    }

    /** By order, as its agent's answers show; one whose agent is silent may be lost. */
    boolean isPrimaryBeingRestarted() {
        return record().servicing()
                        .orderedRestart(primary())
                        .filter(restart -> snapshot.now().isBefore(restart.until()))
                        .isPresent()
                && fresh(primary()).isPresent();
    }

    boolean isPrimaryWell() {
        return refusalToRely().isEmpty()
                && snapshot.verdict() == HealthStatus.HEALTHY
                && writesStalledFor(primary()).isEmpty()
                && fresh(primary()).filter(AgentReport::isPrimary).isPresent();
    }

    boolean isPrimaryOfEpoch() {
        return freshOfEpoch(primary()).filter(AgentReport::isPrimary).isPresent();
    }

    boolean follows(NodeId node) {
        return freshOfEpoch(node)
                .filter(report -> report.isConsistentStandby()
                        && report.upstream().filter(primary()::equals).isPresent())
                .isPresent();
    }

    boolean isFollowedByEnough() {
        return reign().wanted().standbys().stream().filter(this::follows).count()
                >= reign().wanted().required();
    }

    boolean isWhole() {
        return isPrimaryOfEpoch()
                && reign().claimed().equals(reign().wanted())
                && others().stream()
                        .allMatch(node -> fresh(node).isEmpty()
                                || (follows(node) && !record().doubtful().contains(node)));
    }

    boolean isOperationRunning() {
        return switch (record().phase()) {
            case STEADY, SUSPECTED, BLOCKED -> false;
            case FENCING, PROMOTING, REPOINTING, VERIFYING, RECOVERING -> true;
        };
    }

    boolean isSwitchover() {
        return record().handover()
                .filter(handover -> handover.kind() == Handover.Kind.SWITCHOVER)
                .isPresent();
    }

    /** The operation that looks for a candidate now. What was wanted of an earlier one doesn't hold when its candidate is lost. */
    private Optional<Handover> search() {
        return record().handover().filter(running -> record().phase() == FailoverPhase.FENCING);
    }

    /** For the one operation that an operator allowed it. */
    boolean mayLoseData() {
        return search().flatMap(Handover::allowDataLoss).isPresent();
    }

    /** Who gets what it lacks before it is promoted. While that is known, the old primary acknowledges nothing more. */
    Optional<Handover.CatchingUp> catchingUp() {
        return search().flatMap(Handover::catchingUp);
    }

    boolean verification(boolean passed) {
        return snapshot.verification()
                .filter(found -> found.epoch() == record().number().epoch() && found.passed() == passed)
                .isPresent();
    }

    /** The standbys that answer now and would be detached. */
    List<NodeId> ready() {
        Set<NodeId> counted = counted();
        return others().stream()
                .filter(counted::contains)
                .filter(node -> !record().doubtful().contains(node))
                .filter(node ->
                        fresh(node).filter(AgentReport::isConsistentStandby).isPresent())
                .filter(node -> writesStalledFor(node).isEmpty())
                .toList();
    }

    /**
     * The standbys whose word counts: those that every acknowledgement needs some of. Without claims, all; and in a failover also
     * where none of these may be promoted, for another can get from them what it lacks.
     */
    Set<NodeId> counted() {
        Set<NodeId> claimed = reign().claimed().standbys();
        boolean switches = search().isPresent() && isSwitchover();
        boolean needsAnother =
                !claimed.isEmpty() && !switches && claimed.stream().noneMatch(this::isEligible);
        return isWithoutClaims() || mayLoseData() || needsAnother ? Set.copyOf(others()) : claimed;
    }

    /**
     * Why the record can't be relied on: agents have obeyed orders that came from a later one. What it claims of standbys may
     * have been given up since, so nothing is done by it, however its own number grows, until an operator has the cluster
     * taken over anew.
     */
    Optional<Refusal> refusalToRely() {
        Optional<Refusal> known = record().blocked().filter(refusal -> refusal.code() == Refusal.Code.STALE_RECORD);
        return known.or(() -> snapshot.reports().values().stream()
                .filter(report -> isPartOfReign(report.node()))
                .filter(report -> report.accepted().compareTo(record().number()) > 0)
                .max(Comparator.comparing(AgentReport::accepted))
                .map(report -> new Refusal(
                        Refusal.Code.STALE_RECORD,
                        report.node() + " has obeyed step " + report.accepted().step() + " of epoch "
                                + report.accepted().epoch() + ", and the store knows nothing after step "
                                + record().number().step() + " of epoch "
                                + record().number().epoch()
                                + ": it is older than the cluster, or another control plane keeps it too")));
    }

    /** One that joins may have obeyed another record in an earlier life. */
    private boolean isPartOfReign(NodeId node) {
        return node.equals(primary())
                || reign().wanted().standbys().contains(node)
                || reign().claimed().standbys().contains(node);
    }

    /** Why a failover does not begin by itself; empty when it may. */
    Optional<Refusal> refusalToBegin() {
        Optional<Refusal> unreliable = refusalToRely();
        if (unreliable.isPresent()) {
            return unreliable;
        }
        if (snapshot.paused()) {
            return refusal(Refusal.Code.PAUSED, "automatic failover is paused");
        }
        if (isStartingUnseen() && !isPrimaryStuck()) {
            return refusal(
                    Refusal.Code.VERDICT_UNKNOWN,
                    primary()
                            + " has become the primary unseen, and its server is starting; a failover would end that");
        }
        if (reign().confirmed()
                && snapshot.verdict() != HealthStatus.UNHEALTHY
                && !isPrimaryCrashed()
                && !isPrimaryStuck()) {
            return refusal(
                    Refusal.Code.VERDICT_UNKNOWN,
                    "no quorum of observers holds " + primary() + " UNHEALTHY; the verdict is " + snapshot.verdict()
                            + new Absence(this)
                                    .since()
                                    .map(since -> "; it has not run since " + since + ", and may take "
                                            + policy().timing().start().toMillis() + " ms to start")
                                    .orElse(""));
        }
        if (reign().confirmed() && isPrimaryServing()) {
            return refusal(
                    Refusal.Code.PRIMARY_SERVES,
                    "the observers hold " + primary() + " " + snapshot.verdict()
                            + ", and its own agent says that it serves as the primary"
                            + (isWithoutClaims() ? "" : " and enough standbys receive from it"));
        }
        Optional<Refusal> refused =
                refusalOfBackoff().or(this::refusalOfFlapping).or(this::refusalOfStandbys);
        // A server that is on its way is not stopped for a candidate that may not be promoted then.
        return refused.isPresent() || !isPrimaryStuck() ? refused : new Candidates(this).refusalOfReady();
    }

    /** Returns the wait after an aborted attempt, with the errors that agents report. */
    Optional<Refusal> refusalOfBackoff() {
        if (!snapshot.now().isBefore(record().notBefore())) {
            return Optional.empty();
        }
        String causes = snapshot.members().stream()
                .flatMap(member -> fresh(member.id())
                        .flatMap(report -> report.conditions().commandFailure())
                        .map(failure -> "; " + member.id() + ": " + failure)
                        .stream())
                .collect(Collectors.joining());
        return refusal(
                Refusal.Code.GIVEN_UP_RECENTLY,
                "the last attempt was aborted, and the next starts at " + record().notBefore() + causes);
    }

    Optional<Refusal> refusalOfFlapping() {
        FailoverPolicy.Flapping flapping = policy().flapping();
        long recent = record().failovers().stream()
                .filter(at -> at.plus(flapping.window()).isAfter(snapshot.now()))
                .count();
        return reign().confirmed() && recent >= flapping.limit()
                ? refusal(
                        Refusal.Code.FLAPPING,
                        recent + " automatic failovers within " + flapping.window()
                                + "; an operator has to acknowledge them before the next")
                : Optional.empty();
    }

    /**
     * Async: the designated node did become primary, and recovers. While another is sought its lease isn't extended, which ends
     * the server; it would never get done if each try that fails for want of proof did that.
     */
    private boolean isStartingUnseen() {
        return restsOnLease()
                && !reign().confirmed()
                && fresh(primary())
                        .filter(report -> report.role() == Role.PRIMARY && report.postgres() == Postgres.STARTING)
                        .isPresent();
    }

    /** Why the standbys that answer can't carry a failover. */
    Optional<Refusal> refusalOfStandbys() {
        if (!reign().confirmed()
                && fresh(primary()).filter(AgentReport::canBeDetached).isPresent()) {
            return Optional.empty();
        }
        List<NodeId> ready = ready();
        int needed = isWithoutClaims() || mayLoseData() ? 1 : rules.toDetach(reign().claimed());
        if (isByFence() && ready.isEmpty()) {
            return refusal(Refusal.Code.TOO_FEW_STANDBYS, "no standby is HEALTHY, so there is nobody to promote");
        }
        if (!isWithoutClaims() && !mayLoseData() && reign().claimed().claimsNothing()) {
            return refusal(
                    Refusal.Code.TOO_FEW_STANDBYS,
                    "it isn't proven yet that any standby holds every acknowledged write");
        }
        List<NodeId> proving = isWithoutClaims() || mayLoseData()
                ? ready
                : ready.stream().filter(reign().claimed().standbys()::contains).toList();
        if (proving.size() < needed) {
            return refusal(
                    Refusal.Code.TOO_FEW_STANDBYS,
                    "with " + reign().claimed() + " in force, " + needed
                            + " of these standbys have to be detached, and " + proving.size() + " can be: " + proving);
        }
        if (ready.stream().noneMatch(this::isEligible)) {
            return refusal(Refusal.Code.NO_CANDIDATE, "every standby that answers is tagged nofailover: " + ready);
        }
        return Optional.empty();
    }

    boolean isEligible(NodeId node) {
        Optional<NodeId> target = search().flatMap(Handover::target);
        return member(node).filter(member -> !member.nofailover()).isPresent()
                && target.map(node::equals).orElse(true);
    }

    /** The standbys that are proven to receive nothing more, of those whose word counts. */
    Map<NodeId, Position> detached() {
        Map<NodeId, Position> proven = new HashMap<>();
        for (NodeId node : counted()) {
            if (!node.equals(primary()) && !record().doubtful().contains(node)) {
                newest(node).filter(this::isDetached).ifPresent(report -> proven.put(node, report.position()));
            }
        }
        return proven;
    }

    /** Whether the node is ready to succeed the primary once that has ended. */
    boolean isPrepared(AgentReport report) {
        return isOfEpoch(report) && report.isConsistentStandby() && report.promotable() == Promotable.PREPARED;
    }

    /** Stopped in this epoch, and kept so until it is told otherwise. */
    boolean isFenced(NodeId node) {
        return newest(node)
                .filter(report -> isOfEpoch(report) && report.postgres() == Postgres.FENCED)
                .isPresent();
    }

    boolean isDetached(AgentReport report) {
        return isOfEpoch(report) && report.isConsistentStandby() && report.detached() && !mayFollowAgain(report);
    }

    /** Whether the node is to catch up from another, or was when it reported this: it has to let go once more. */
    private boolean mayFollowAgain(AgentReport report) {
        return catchingUp()
                .filter(now -> now.node().equals(report.node()))
                .filter(now -> now.source().isPresent() || report.accepted().compareTo(record().number()) < 0)
                .isPresent();
    }

    /**
     * Where the designated primary provably ended: it holds every acknowledged write, and can't acknowledge another. Either
     * it was stopped cleanly, or it was designated and never became primary.
     */
    Optional<Position> endOfPrimary() {
        return newest(primary())
                .filter(this::isOfEpoch)
                .filter(report -> (!reign().confirmed() && isDetached(report))
                        || (report.postgres() == Postgres.FENCED && report.log().stoppedCleanly()))
                .map(AgentReport::position);
    }

    /**
     * Async: the old primary can't acknowledge any more. Its last lease has run out; or its agent knows that it doesn't run, or
     * never was one, and starts no primary by any older order.
     */
    boolean isHarmless() {
        boolean saysSo = newest(primary())
                .filter(this::isOfEpoch)
                .filter(report -> report.postgres() == Postgres.FENCED || (!reign().confirmed() && isDetached(report)))
                .isPresent();
        return saysSo || isLeaseOver();
    }

    private boolean isLeaseOver() {
        return leaseEnd().filter(end -> rules.isOver(end, snapshot.now())).isPresent();
    }

    /** Async: when the old primary's last lease has run out, by any clock; empty while that isn't known yet. */
    private Optional<Instant> leaseEnd() {
        return reign().lease()
                .flatMap(Reign.Lease::until)
                .map(until -> until.plus(policy().timing().leaseMargin()));
    }

    /** Whether the fencing has taken as long as it may. What can't be done before a lease has run out has its time after it. */
    boolean isFencingTimeUp() {
        Duration fence = policy().timing().fence();
        return restsOnLease()
                ? leaseEnd()
                        .filter(end -> !snapshot.now().isBefore(end.plus(fence)))
                        .isPresent()
                : hasLasted(fence);
    }

    /** Async: who answers and is not detached by now won't be; before, it may have more of the log than the others. */
    boolean isFencingLate() {
        Duration half = policy().timing().fence().dividedBy(2);
        return leaseEnd()
                .filter(end -> !snapshot.now().isBefore(end.plus(half)))
                .isPresent();
    }

    /** Async, and nothing has been done yet that the old primary, which is well after all, would have to be asked back from. */
    boolean isNeedless() {
        return restsOnLease()
                && reign().confirmed()
                && !isHarmless()
                && isPrimaryWell()
                && record().handover()
                        .filter(handover -> handover.kind() == Handover.Kind.AUTOMATIC_FAILOVER)
                        .isPresent();
    }

    private static Optional<Refusal> refusal(Refusal.Code code, String reason) {
        return Optional.of(new Refusal(code, Objects.requireNonNull(reason)));
    }
}
