package dev.holdfast.failover.promotion.safety;

import dev.holdfast.failover.promotion.model.Member;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.ActiveFailover;
import dev.holdfast.model.replication.PrimaryState;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.SyncQuorum;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Selects the standby to promote. A candidate is proven safe in one of three ways:
 *
 * <ul>
 *   <li>Enough quorum standbys are detached, and the candidate has all WAL that they can jointly have confirmed.
 *   <li>The designated primary has provably stopped, and the candidate has its WAL up to the final position.
 *   <li>Enough standbys were detached before one began to {@linkplain StandbyCatchUp catch up}, and the candidate has reached
 * the target LSN.
 * </ul>
 */
public record CandidateSelector(FailoverConditions conditions) {

    /**
     * The bytes of WAL that a switchover candidate may lack before the primary stops. PostgreSQL replays this much in
     * about a second, and caught-up nodes appear no further apart even though they report at different times.
     */
    public static final long MAX_BACKLOG_BYTES = 64L << 20;

    public Optional<NodeId> provenCandidate() {
        return rejection().isPresent() ? Optional.empty() : bestSafeCandidate();
    }

    /**
     * Returns the best detached standby regardless of what the others may have, for use only if an operator allows data
     * loss. This includes a standby that followed an unconfirmed primary onto its new timeline.
     */
    public Optional<NodeId> forcedCandidate() {
        return bestCandidate(contenderPositions().keySet().stream()
                .filter(conditions::isEligible)
                .filter(node -> primaryStateFor(node).isOnHistory(walPosition(node)))
                .toList());
    }

    /** Returns the primary state whose timeline history leads to the candidate. */
    public PrimaryState primaryStateFor(NodeId candidate) {
        NodeObservation.WalEnd wal =
                conditions.latestReport(candidate).orElseThrow().wal();
        return conditions.primaryState().includingTimeline(wal.position(), wal.forkedAt());
    }

    /** Returns why no candidate is proven safe yet. */
    public Optional<Rejection> rejection() {
        List<NodeId> eligible = eligibleUpToDateStandbys();
        if (!eligible.isEmpty()) {
            return lagRejection(eligible).or(this::undetachedStandbyRejection).or(this::slotHolderRejection);
        }
        if (requiredLsn().isEmpty()) {
            if (conditions.reliesOnLease() && !conditions.isOldPrimaryUnableToCommit()) {
                return rejection(
                        Rejection.Code.LEASE_NOT_EXPIRED,
                        "the lease of " + conditions.primary() + " may not have expired yet");
            }
            if (conditions.usesFenceHook()) {
                return rejection(
                        Rejection.Code.NOT_FENCED,
                        "the fence hook for " + conditions.primary() + " has not succeeded in this epoch");
            }
            return rejection(
                    Rejection.Code.TOO_FEW_STANDBYS,
                    "%d of the standbys %s must be detached from the old primary (detached so far: %s)"
                            .formatted(
                                    conditions
                                            .rules()
                                            .requiredDetachCount(
                                                    conditions.primaryState().guaranteed()),
                                    new TreeSet<>(conditions
                                            .primaryState()
                                            .guaranteed()
                                            .standbys()),
                                    conditions.detachedPositions().keySet()));
        }
        if (conditions.usesFenceHook()) {
            return rejection(Rejection.Code.NO_CANDIDATE, "no eligible standby is HEALTHY");
        }
        boolean forked = contenderPositions().values().stream()
                .anyMatch(position -> !conditions.primaryState().isOnHistory(position));
        if (forked) {
            return rejection(
                    Rejection.Code.FORKED_TIMELINE,
                    "a standby has diverged from the accepted timeline history: " + contenderPositions());
        }
        return rejection(
                Rejection.Code.CANDIDATE_BEHIND,
                "no eligible standby has every acknowledged write: " + contenderPositions()
                        + conditions
                                .currentCatchUp()
                                .map(catchUp -> "; " + StandbyCatchUp.describe(catchUp))
                                .orElse(""));
    }

    /**
     * Returns the potential standbys whose WAL the candidate should have. They are close to the primary, and so often
     * ahead of the quorum. One that is ahead of the new primary must be rewound, while commits may be waiting for it.
     * Safety does not depend on them, so they are considered only for a quarter of the fence timeout.
     */
    private Stream<NodeObservation> awaitedStandbys() {
        if (conditions.isSwitchover()
                || conditions.hasPhaseLasted(
                        conditions.policy().timing().fence().dividedBy(4))) {
            return Stream.empty();
        }
        return conditions.readyStandbys().stream()
                .filter(conditions.primaryState().potentialStandbys()::contains)
                .flatMap(node -> conditions.latestReport(node).stream())
                .filter(report -> !report.freshness().overdue()
                        && conditions.primaryState().isOnHistory(report.position()));
    }

    private Optional<Rejection> undetachedStandbyRejection() {
        return awaitedStandbys()
                .filter(report -> !conditions.isDetached(report))
                .findFirst()
                .flatMap(report -> rejection(
                        Rejection.Code.CANDIDATE_BEHIND,
                        report.node() + " has not detached yet, and may have more WAL than the candidate"));
    }

    private Optional<Rejection> slotHolderRejection() {
        return awaitedSlotHolder()
                .flatMap(node -> rejection(
                        Rejection.Code.CANDIDATE_BEHIND,
                        node + " has failover slots that the most advanced standby lacks, and is catching up"));
    }

    /**
     * Returns a standby that would keep more failover slots than the best safe candidate. It is promoted only once it has
     * all WAL of that candidate. Safety does not depend on it, so it is awaited only for half of the fence timeout.
     */
    Optional<NodeId> awaitedSlotHolder() {
        boolean stoppedForSwitchover =
                conditions.isSwitchover() && conditions.primaryFinalPosition().isPresent();
        if (stoppedForSwitchover || isSlotHolderWaitOver()) {
            return Optional.empty();
        }
        Comparator<NodeId> bySlots = SlotTracker.ofConsumers(conditions).byKeptSlots();
        Optional<NodeId> lastFailed = conditions.record().activeFailover().flatMap(ActiveFailover::lastFailedCandidate);
        return bestSafeCandidate()
                .flatMap(best -> conditions.readyStandbys().stream()
                        .filter(node -> conditions.isEligible(node) && !lastFailed.equals(Optional.of(node)))
                        .filter(node -> conditions.currentCatchUp().stream()
                                .allMatch(catchUp -> catchUp.node().equals(node)))
                        .filter(node -> bySlots.compare(node, best) < 0 && !conditions.isDelayed(node))
                        .filter(node -> walPosition(node).timeline()
                                        == walPosition(best).timeline()
                                && conditions.primaryState().isOnHistory(walPosition(node)))
                        .min(bySlots.thenComparing(Comparator.naturalOrder())));
    }

    private boolean isSlotHolderWaitOver() {
        // Standbys of an async primary that was not fenced are detached only when its lease has expired.
        return (conditions.reliesOnLease() && !conditions.isFenced(conditions.primary()))
                ? conditions.isDetachWaitOver()
                : conditions.hasPhaseLasted(conditions.policy().timing().fence().dividedBy(2));
    }

    /** Returns the best eligible standby that provably has every acknowledged write. */
    Optional<NodeId> bestSafeCandidate() {
        return bestCandidate(eligibleUpToDateStandbys());
    }

    private Lsn includingAwaitedStandbys(Lsn acknowledged) {
        return awaitedStandbys()
                .filter(conditions::isDetached)
                .map(report -> report.position().flushed())
                .filter(acknowledged::isBefore)
                .max(Comparator.naturalOrder())
                .orElse(acknowledged);
    }

    /** In async durability, returns why no reachable standby could be promoted after the primary is stopped. */
    public Optional<Rejection> readyStandbysRejection() {
        List<NodeId> accepted = conditions.readyStandbys().stream()
                .filter(conditions::isEligible)
                .filter(node -> conditions.primaryState().isOnHistory(walPosition(node)))
                .toList();
        return conditions.reliesOnLease() && accepted.isEmpty()
                ? rejection(
                        Rejection.Code.FORKED_TIMELINE,
                        "no eligible standby is on the accepted timeline history: " + conditions.readyStandbys())
                : lagRejection(accepted);
    }

    /** In async durability, returns a rejection if even the best of these candidates lags too far. */
    private Optional<Rejection> lagRejection(List<NodeId> candidates) {
        Optional<NodeId> best = bestCandidate(candidates);
        if (!conditions.reliesOnLease() || best.isEmpty()) {
            return Optional.empty();
        }
        long lag = lagBytes(best.get()).orElse(0);
        return lag <= conditions.policy().maximumLagOnFailover()
                ? Optional.empty()
                : rejection(
                        Rejection.Code.LAG_ABOVE_MAXIMUM,
                        best.get() + " is " + lag
                                + " bytes behind the last known LSN, which exceeds maximumLagOnFailover ("
                                + conditions.policy().maximumLagOnFailover() + ")");
    }

    /**
     * Returns how many bytes the node is behind the highest LSN that the primary or any standby has reported; empty if
     * none has. A restarted agent of the primary knows no LSN until its server runs again.
     */
    public OptionalLong lagBytes(NodeId node) {
        Stream<NodeId> standbys =
                Stream.concat(conditions.detachedPositions().keySet().stream(), conditions.readyStandbys().stream());
        Optional<Lsn> known = Stream.concat(Stream.of(conditions.primary()), standbys)
                .flatMap(id -> conditions.latestReport(id).stream())
                .flatMap(report -> report.lastKnownLsn().stream())
                .max(Comparator.naturalOrder());
        return known.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(known.get().bytesAheadOf(walPosition(node).flushed()));
    }

    private List<NodeId> eligibleUpToDateStandbys() {
        return upToDateStandbys().stream().filter(conditions::isEligible).toList();
    }

    /** Returns the reachable standbys that provably have every acknowledged write, including ineligible ones. */
    List<NodeId> upToDateStandbys() {
        Optional<Lsn> required = requiredLsn();
        return contenderPositions().entrySet().stream()
                .filter(entry -> required.filter(
                                last -> !entry.getValue().flushed().isBefore(last))
                        .isPresent())
                .filter(entry -> conditions.freshReport(entry.getKey()).isPresent()
                        && conditions.primaryState().isOnHistory(entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the LSN that a candidate needs, which covers every acknowledged write; empty if there is no proof. */
    private Optional<Lsn> requiredLsn() {
        Map<NodeId, WalPosition> detached = conditions.detachedPositions();
        Optional<Lsn> acknowledged = isQuorumDetached(detached)
                ? acknowledgedUpTo(detached).map(this::includingAwaitedStandbys)
                : Optional.empty();
        Optional<Lsn> end = conditions.primaryFinalPosition().map(WalPosition::flushed);
        Optional<Lsn> proven = conditions.currentCatchUp().map(ActiveFailover.CatchingUp::end);
        return Stream.of(acknowledged, end, proven).flatMap(Optional::stream).min(Comparator.naturalOrder());
    }

    private boolean isQuorumDetached(Map<NodeId, WalPosition> detached) {
        if (conditions.reliesOnLease()) {
            // A switchover must be lossless, so the primary's final position is its only proof.
            return conditions.isOldPrimaryUnableToCommit()
                    && !conditions.isSwitchover()
                    && !detached.isEmpty()
                    && (detached.keySet().containsAll(conditions.readyStandbys()) || conditions.isDetachWaitOver());
        }
        SyncQuorum guaranteed = conditions.primaryState().guaranteed();
        long counted = detached.keySet().stream()
                .filter(guaranteed.standbys()::contains)
                .count();
        return !guaranteed.guaranteesNothing() && counted >= conditions.rules().requiredDetachCount(guaranteed);
    }

    /**
     * Returns the highest LSN that may have been acknowledged. Every acknowledged write is on the required number of
     * standbys, and therefore on at least that many detached standbys minus the number of undetached ones. WAL that
     * fewer of them have was never acknowledged. A diverged standby counts only up to its fork point if that is known.
     * In async durability no standby is required, and the lag is limited separately.
     */
    private Optional<Lsn> acknowledgedUpTo(Map<NodeId, WalPosition> detached) {
        if (conditions.reliesOnLease()) {
            return Optional.of(Lsn.ZERO);
        }
        SyncQuorum guaranteed = conditions.primaryState().guaranteed();
        List<Lsn> ends = detached.entrySet().stream()
                .filter(entry -> guaranteed.standbys().contains(entry.getKey()))
                .map(entry -> conditions.primaryState().lastCommonLsn(entry.getValue()))
                .sorted(Comparator.reverseOrder())
                .toList();
        int others = guaranteed.standbys().size() - ends.size();
        return ends.stream()
                .skip(Math.max(0, guaranteed.required() - others - 1))
                .findFirst();
    }

    /**
     * Returns the positions of detached standbys, of standbys prepared to replace a stopped primary, and of a
     * designated primary that was never promoted.
     */
    private Map<NodeId, WalPosition> contenderPositions() {
        Map<NodeId, WalPosition> positions = new TreeMap<>(conditions.detachedPositions());
        if (conditions.isSwitchover() && conditions.primaryFinalPosition().isPresent()) {
            conditions.readyStandbys().stream()
                    .flatMap(node -> conditions.latestReport(node).stream())
                    .filter(conditions::isPrepared)
                    .forEach(report -> positions.put(report.node(), report.position()));
        }
        conditions
                .latestReport(conditions.primary())
                .filter(report -> !conditions.primaryState().confirmed() && conditions.isDetached(report))
                .ifPresent(report -> positions.put(conditions.primary(), report.position()));
        return positions;
    }

    WalPosition walPosition(NodeId node) {
        return conditions.latestReport(node).orElseThrow().position();
    }

    /** Returns the node with the newest timeline and the highest flush LSN. Ties are broken by slots and preference. */
    Optional<NodeId> bestCandidate(List<NodeId> nodes) {
        Optional<NodeId> lastFailed = conditions.record().activeFailover().flatMap(ActiveFailover::lastFailedCandidate);
        return nodes.stream()
                .flatMap(node -> conditions.member(node).stream())
                .min(Comparator.comparingInt(
                                (Member member) -> walPosition(member.id()).timeline())
                        .thenComparing(member -> walPosition(member.id()).flushed())
                        .reversed()
                        .thenComparing(
                                member -> lastFailed.filter(member.id()::equals).isPresent())
                        .thenComparing(Member::id, new SlotTracker(conditions).byKeptSlots())
                        .thenComparing(byPreference()))
                .map(Member::id);
    }

    /** Orders by highest priority first, and then prefers the former primary's region. */
    private Comparator<Member> byPreference() {
        Optional<RegionId> formerRegion = conditions
                .record()
                .activeFailover()
                .map(ActiveFailover::formerPrimary)
                .flatMap(conditions::member)
                .map(Member::region);
        return Comparator.comparingInt(Member::priority)
                .reversed()
                .thenComparing(
                        member -> !formerRegion.filter(member.region()::equals).isPresent())
                .thenComparing(Member::id);
    }

    /**
     * Returns the candidates for a switchover, excluding standbys that detached before they had all WAL. Prepared
     * standbys come first, then those with the failover slots, then those with little backlog, each in order of
     * preference.
     */
    public List<NodeId> switchoverCandidates() {
        return conditions.readyStandbys().stream()
                .filter(conditions::isEligible)
                .filter(node -> conditions
                        .latestReport(node)
                        .filter(conditions::isDetached)
                        .isEmpty())
                .flatMap(node -> conditions.member(node).stream())
                .sorted(Comparator.comparing((Member member) -> !isPrepared(member.id()))
                        .thenComparing(Member::id, new SlotTracker(conditions).byKeptSlots())
                        .thenComparing(member -> isFarBehind(member.id()))
                        .thenComparing(byPreference()))
                .map(Member::id)
                .toList();
    }

    private boolean isPrepared(NodeId node) {
        return conditions.latestReport(node).filter(conditions::isPrepared).isPresent();
    }

    /** Returns whether writes would block for long while the node receives and replays the primary's WAL. */
    public boolean isFarBehind(NodeId node) {
        return backlogBytes(node) > MAX_BACKLOG_BYTES;
    }

    /** Returns the reported bytes of the primary's WAL that the node has yet to receive or replay. */
    public long backlogBytes(NodeId node) {
        Optional<Lsn> end = conditions.latestReport(conditions.primary()).flatMap(NodeObservation::lastKnownLsn);
        Optional<Lsn> applied = conditions
                .latestReport(node)
                .map(report -> report.wal()
                        .replayed()
                        .filter(replayed -> replayed.isBefore(report.position().flushed()))
                        .orElse(report.position().flushed()));
        return end.flatMap(last -> applied.map(last::bytesAheadOf)).orElse(0L);
    }

    private static Optional<Rejection> rejection(Rejection.Code code, String reason) {
        return Optional.of(new Rejection(code, reason));
    }
}
