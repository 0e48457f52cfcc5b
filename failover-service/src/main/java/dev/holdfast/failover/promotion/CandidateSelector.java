package dev.holdfast.failover.promotion;

import dev.holdfast.failover.promotion.model.AgentReport;
import dev.holdfast.failover.promotion.model.Member;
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
record CandidateSelector(FailoverConditions failoverConditions) {

    /**
     * The bytes of WAL that a switchover candidate may lack before the primary stops. PostgreSQL replays this much in
     * about a second, and caught-up nodes appear no further apart even though they report at different times.
     */
    static final long MAX_BACKLOG_BYTES = 64L << 20;

    Optional<NodeId> provenCandidate() {
        return rejection().isPresent() ? Optional.empty() : bestCandidate(eligibleUpToDateStandbys());
    }

    /**
     * Returns the best detached standby regardless of what the others may have, for use only if an operator allows data
     * loss. This includes a standby that followed an unconfirmed primary onto its new timeline.
     */
    Optional<NodeId> forcedCandidate() {
        return bestCandidate(contenderPositions().keySet().stream()
                .filter(failoverConditions::isEligible)
                .filter(node -> primaryStateFor(node).isOnHistory(walPosition(node)))
                .toList());
    }

    /** Returns the primary state whose timeline history leads to the candidate. */
    PrimaryState primaryStateFor(NodeId candidate) {
        AgentReport.WalEnd wal =
                failoverConditions.latestReport(candidate).orElseThrow().wal();
        return failoverConditions.primaryState().includingTimeline(wal.position(), wal.forkedAt());
    }

    /** Returns why no candidate is proven safe yet. */
    Optional<Rejection> rejection() {
        List<NodeId> eligible = eligibleUpToDateStandbys();
        if (!eligible.isEmpty()) {
            return lagRejection(eligible);
        }
        if (requiredLsn().isEmpty()) {
            if (failoverConditions.reliesOnLease() && !failoverConditions.isOldPrimaryUnableToCommit()) {
                return rejection(
                        Rejection.Code.LEASE_NOT_EXPIRED,
                        "the lease of " + failoverConditions.primary() + " may not have expired yet");
            }
            if (failoverConditions.usesFenceHook()) {
                return rejection(
                        Rejection.Code.NOT_FENCED,
                        "the fence hook for " + failoverConditions.primary() + " has not succeeded in this epoch");
            }
            return rejection(
                    Rejection.Code.TOO_FEW_STANDBYS,
                    "with quorum " + failoverConditions.primaryState().guaranteed() + ", "
                            + failoverConditions
                                    .rules()
                                    .requiredDetachCount(
                                            failoverConditions.primaryState().guaranteed())
                            + " standbys must be detached (detached so far: "
                            + failoverConditions.detachedPositions().keySet() + ")");
        }
        if (failoverConditions.usesFenceHook()) {
            return rejection(Rejection.Code.NO_CANDIDATE, "no eligible standby is HEALTHY");
        }
        boolean forked = contenderPositions().values().stream()
                .anyMatch(position -> !failoverConditions.primaryState().isOnHistory(position));
        if (forked) {
            return rejection(
                    Rejection.Code.FORKED_TIMELINE,
                    "a standby has diverged from the accepted timeline history: " + contenderPositions());
        }
        return rejection(
                Rejection.Code.CANDIDATE_BEHIND,
                "no eligible standby has every acknowledged write: " + contenderPositions()
                        + failoverConditions
                                .currentCatchUp()
                                .map(catchUp -> "; " + StandbyCatchUp.describe(catchUp))
                                .orElse(""));
    }

    /** In async durability, returns why no reachable standby could be promoted after the primary is stopped. */
    Optional<Rejection> readyStandbysRejection() {
        List<NodeId> accepted = failoverConditions.readyStandbys().stream()
                .filter(failoverConditions::isEligible)
                .filter(node -> failoverConditions.primaryState().isOnHistory(walPosition(node)))
                .toList();
        return failoverConditions.reliesOnLease() && accepted.isEmpty()
                ? rejection(
                        Rejection.Code.FORKED_TIMELINE,
                        "no eligible standby is on the accepted timeline history: "
                                + failoverConditions.readyStandbys())
                : lagRejection(accepted);
    }

    /** In async durability, returns a rejection if even the best of these candidates lags too far. */
    private Optional<Rejection> lagRejection(List<NodeId> candidates) {
        Optional<NodeId> best = bestCandidate(candidates);
        if (!failoverConditions.reliesOnLease() || best.isEmpty()) {
            return Optional.empty();
        }
        long lag = lagBytes(best.get()).orElse(0);
        return lag <= failoverConditions.policy().maximumLagOnFailover()
                ? Optional.empty()
                : rejection(
                        Rejection.Code.LAG_ABOVE_MAXIMUM,
                        best.get() + " is " + lag
                                + " bytes behind the last known LSN, which exceeds maximumLagOnFailover ("
                                + failoverConditions.policy().maximumLagOnFailover() + ")");
    }

    /**
     * Returns how many bytes the node is behind the highest LSN that the primary or any standby has reported; empty if
     * none has. A restarted agent of the primary knows no LSN until its server runs again.
     */
    OptionalLong lagBytes(NodeId node) {
        Stream<NodeId> standbys = Stream.concat(
                failoverConditions.detachedPositions().keySet().stream(), failoverConditions.readyStandbys().stream());
        Optional<Lsn> known = Stream.concat(Stream.of(failoverConditions.primary()), standbys)
                .flatMap(id -> failoverConditions.latestReport(id).stream())
                .flatMap(report -> report.lastKnownLsn().stream())
                .max(Comparator.naturalOrder());
        return known.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(known.get().bytesAheadOf(walPosition(node).flushed()));
    }

    private List<NodeId> eligibleUpToDateStandbys() {
        return upToDateStandbys().stream()
                .filter(failoverConditions::isEligible)
                .toList();
    }

    /** Returns the reachable standbys that provably have every acknowledged write, including ineligible ones. */
    List<NodeId> upToDateStandbys() {
        Optional<Lsn> required = requiredLsn();
        return contenderPositions().entrySet().stream()
                .filter(entry -> required.filter(
                                last -> !entry.getValue().flushed().isBefore(last))
                        .isPresent())
                .filter(entry -> failoverConditions.freshReport(entry.getKey()).isPresent()
                        && failoverConditions.primaryState().isOnHistory(entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the lowest LSN that provably covers every acknowledged write; empty if no proof is available. */
    private Optional<Lsn> requiredLsn() {
        Map<NodeId, WalPosition> detached = failoverConditions.detachedPositions();
        Optional<Lsn> acknowledged = isQuorumDetached(detached) ? acknowledgedUpTo(detached) : Optional.empty();
        Optional<Lsn> end = failoverConditions.primaryFinalPosition().map(WalPosition::flushed);
        Optional<Lsn> proven = failoverConditions.currentCatchUp().map(ActiveFailover.CatchingUp::end);
        return Stream.of(acknowledged, end, proven).flatMap(Optional::stream).min(Comparator.naturalOrder());
    }

    private boolean isQuorumDetached(Map<NodeId, WalPosition> detached) {
        if (failoverConditions.reliesOnLease()) {
            // A switchover must be lossless, so the primary's final position is its only proof.
            return failoverConditions.isOldPrimaryUnableToCommit()
                    && !failoverConditions.isSwitchover()
                    && !detached.isEmpty()
                    && (detached.keySet().containsAll(failoverConditions.readyStandbys())
                            || failoverConditions.isDetachWaitOver());
        }
        SyncQuorum guaranteed = failoverConditions.primaryState().guaranteed();
        long counted = detached.keySet().stream()
                .filter(guaranteed.standbys()::contains)
                .count();
        return !guaranteed.guaranteesNothing()
                && counted >= failoverConditions.rules().requiredDetachCount(guaranteed);
    }

    /**
     * Returns the highest LSN that may have been acknowledged. Every acknowledged write is on the required number of
     * standbys, and therefore on at least that many detached standbys minus the number of undetached ones. WAL that
     * fewer of them have was never acknowledged. A diverged standby counts only up to its fork point if that is known.
     * In async durability no standby is required, and the lag is limited separately.
     */
    private Optional<Lsn> acknowledgedUpTo(Map<NodeId, WalPosition> detached) {
        if (failoverConditions.reliesOnLease()) {
            return Optional.of(Lsn.ZERO);
        }
        SyncQuorum guaranteed = failoverConditions.primaryState().guaranteed();
        List<Lsn> ends = detached.entrySet().stream()
                .filter(entry -> guaranteed.standbys().contains(entry.getKey()))
                .map(entry -> failoverConditions.primaryState().lastCommonLsn(entry.getValue()))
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
        Map<NodeId, WalPosition> positions = new TreeMap<>(failoverConditions.detachedPositions());
        if (failoverConditions.isSwitchover()
                && failoverConditions.primaryFinalPosition().isPresent()) {
            failoverConditions.readyStandbys().stream()
                    .flatMap(node -> failoverConditions.latestReport(node).stream())
                    .filter(failoverConditions::isPrepared)
                    .forEach(report -> positions.put(report.node(), report.position()));
        }
        failoverConditions
                .latestReport(failoverConditions.primary())
                .filter(report ->
                        !failoverConditions.primaryState().confirmed() && failoverConditions.isDetached(report))
                .ifPresent(report -> positions.put(failoverConditions.primary(), report.position()));
        return positions;
    }

    WalPosition walPosition(NodeId node) {
        return failoverConditions.latestReport(node).orElseThrow().position();
    }

    /** Returns the node with the newest timeline and the highest flush LSN. Ties are broken by preference. */
    Optional<NodeId> bestCandidate(List<NodeId> nodes) {
        Optional<NodeId> lastFailed =
                failoverConditions.record().activeFailover().flatMap(ActiveFailover::lastFailedCandidate);
        return nodes.stream()
                .flatMap(node -> failoverConditions.member(node).stream())
                .min(Comparator.comparingInt(
                                (Member member) -> walPosition(member.id()).timeline())
                        .thenComparing(member -> walPosition(member.id()).flushed())
                        .reversed()
                        .thenComparing(
                                member -> lastFailed.filter(member.id()::equals).isPresent())
                        .thenComparing(byPreference()))
                .map(Member::id);
    }

    /** Orders by highest priority first, and then prefers the former primary's region. */
    private Comparator<Member> byPreference() {
        Optional<RegionId> formerRegion = failoverConditions
                .record()
                .activeFailover()
                .map(ActiveFailover::formerPrimary)
                .flatMap(failoverConditions::member)
                .map(Member::region);
        return Comparator.comparingInt(Member::priority)
                .reversed()
                .thenComparing(
                        member -> !formerRegion.filter(member.region()::equals).isPresent())
                .thenComparing(Member::id);
    }

    /**
     * Returns the candidates for a switchover, excluding standbys that detached before they had all WAL. Prepared
     * standbys come first, then those with little backlog, each in order of preference.
     */
    List<NodeId> switchoverCandidates() {
        return failoverConditions.readyStandbys().stream()
                .filter(failoverConditions::isEligible)
                .filter(node -> failoverConditions
                        .latestReport(node)
                        .filter(failoverConditions::isDetached)
                        .isEmpty())
                .flatMap(node -> failoverConditions.member(node).stream())
                .sorted(Comparator.comparing((Member member) -> !isPrepared(member.id()))
                        .thenComparing(member -> isFarBehind(member.id()))
                        .thenComparing(byPreference()))
                .map(Member::id)
                .toList();
    }

    private boolean isPrepared(NodeId node) {
        return failoverConditions
                .latestReport(node)
                .filter(failoverConditions::isPrepared)
                .isPresent();
    }

    /**
     * Returns whether writes would be blocked for a long time while the node receives and replays the primary's WAL.
     */
    boolean isFarBehind(NodeId node) {
        return backlogBytes(node) > MAX_BACKLOG_BYTES;
    }

    /**
     * Returns the bytes of the primary's WAL that the node has yet to receive or replay, according to their reports.
     */
    long backlogBytes(NodeId node) {
        Optional<Lsn> end =
                failoverConditions.latestReport(failoverConditions.primary()).flatMap(AgentReport::lastKnownLsn);
        Optional<Lsn> applied = failoverConditions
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
