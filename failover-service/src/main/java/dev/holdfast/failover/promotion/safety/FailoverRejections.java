package dev.holdfast.failover.promotion.safety;

import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.ServerState;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The reasons for which a failover or a request cannot start. */
public final class FailoverRejections {

    private final FailoverConditions conditions;

    FailoverRejections(FailoverConditions conditions) {
        this.conditions = conditions;
    }

    /** Returns why no automatic failover can be attempted, however certain the primary's failure is. */
    Optional<Rejection> attemptRejection() {
        return backoffRejection().or(this::flappingRejection).or(this::standbysRejection);
    }

    /**
     * Returns a rejection if agents have accepted commands from a newer record. The stored guarantees may have been
     * withdrawn since then, so no action is taken, even if the record's own token grows, until an operator adopts the
     * current primary.
     */
    public Optional<Rejection> staleRecordRejection() {
        Optional<Rejection> known = conditions
                .record()
                .blocked()
                .filter(rejection -> rejection.code() == Rejection.Code.STALE_RECORD
                        || rejection.code() == Rejection.Code.RESTORE_IN_PROGRESS);
        return known.or(() -> conditions.snapshot().reports().values().stream()
                .filter(report -> isPrimaryOrSyncStandby(report.node()))
                .filter(report ->
                        report.acceptedToken().compareTo(conditions.record().fencingToken()) > 0)
                .max(Comparator.comparing(NodeObservation::acceptedToken))
                .map(report -> new Rejection(
                        Rejection.Code.STALE_RECORD,
                        report.node() + " has accepted step "
                                + report.acceptedToken().step() + " of epoch "
                                + report.acceptedToken().epoch() + ", but the store is at step "
                                + conditions.record().fencingToken().step() + " of epoch "
                                + conditions.record().fencingToken().epoch()
                                + "; the store is outdated, or another control plane also manages the cluster")));
    }

    /** A joining node may still have a fencing token from an unrelated, earlier record. */
    private boolean isPrimaryOrSyncStandby(NodeId node) {
        return node.equals(conditions.primary())
                || conditions.primaryState().desired().standbys().contains(node)
                || conditions.primaryState().guaranteed().standbys().contains(node);
    }

    /** Returns the rejection of a request that must wait for the failover or switchover in progress. */
    public Optional<Rejection> inProgressRejection() {
        return rejection(
                Rejection.Code.OPERATION_IN_PROGRESS,
                "only one operation can run at a time; the cluster is in phase "
                        + conditions.record().phase()
                        + conditions
                                .record()
                                .activeFailover()
                                .map(activeFailover ->
                                        " (" + activeFailover.kind() + ", " + activeFailover.cause() + ")")
                                .orElse(""));
    }

    /** Returns why no automatic failover can start; empty if one can. */
    public Optional<Rejection> automaticFailoverRejection() {
        Optional<Rejection> stale = staleRecordRejection();
        if (stale.isPresent()) {
            return stale;
        }
        if (conditions.snapshot().paused()) {
            return rejection(Rejection.Code.PAUSED, "automatic failover is paused");
        }
        if (isUnconfirmedPrimaryStarting() && !conditions.isPrimaryStuck()) {
            return rejection(
                    Rejection.Code.VERDICT_UNKNOWN,
                    conditions.primary()
                            + " was promoted without confirmation, and its server is starting;"
                            + " a failover would interrupt that");
        }
        if (conditions.primaryState().confirmed()
                && conditions.snapshot().verdict() != HealthStatus.UNHEALTHY
                && !conditions.isPrimaryCrashed()
                && !conditions.isPrimaryDisconnected()
                && !conditions.isPrimaryStuck()) {
            return rejection(
                    Rejection.Code.VERDICT_UNKNOWN,
                    "no quorum of observers reports " + conditions.primary() + " as UNHEALTHY; the verdict is "
                            + conditions.snapshot().verdict()
                            + new PrimaryDowntime(conditions)
                                    .downSince()
                                    .map(since -> "; it has been down since " + since + ", and its start timeout is "
                                            + conditions
                                                    .policy()
                                                    .timing()
                                                    .start()
                                                    .toSeconds() + " s")
                                    .orElse(""));
        }
        if (conditions.primaryState().confirmed() && conditions.isPrimaryServing()) {
            return rejection(
                    Rejection.Code.PRIMARY_STILL_SERVING,
                    "the observers report " + conditions.primary() + " as "
                            + conditions.snapshot().verdict()
                            + ", but its agent reports that it is serving as the primary"
                            + (conditions.lacksQuorumGuarantee() ? "" : " with enough standbys connected"));
        }
        Optional<Rejection> rejected = attemptRejection();
        // Do not stop a starting server for a candidate that could not be promoted afterward.
        return rejected.isPresent() || !conditions.isPrimaryStuck()
                ? rejected
                : new CandidateSelector(conditions).readyStandbysRejection();
    }

    /** Returns the wait after an aborted attempt, with the errors that agents report. */
    public Optional<Rejection> backoffRejection() {
        if (!conditions.snapshot().now().isBefore(conditions.record().notBefore())) {
            return Optional.empty();
        }
        String causes = conditions.snapshot().members().stream()
                .flatMap(member -> conditions
                        .freshReport(member.id())
                        .flatMap(report -> report.conditions().commandFailure())
                        .map(failure -> "; " + member.id() + ": " + failure)
                        .stream())
                .collect(Collectors.joining());
        return rejection(
                Rejection.Code.RECENTLY_ABORTED,
                "the last attempt was aborted, and the next starts at "
                        + conditions.record().notBefore() + causes);
    }

    public Optional<Rejection> flappingRejection() {
        FailoverPolicy.Flapping flapping = conditions.policy().flapping();
        long recent = conditions.record().failovers().stream()
                .filter(at ->
                        at.plus(flapping.window()).isAfter(conditions.snapshot().now()))
                .count();
        return conditions.primaryState().confirmed() && recent >= flapping.limit()
                ? rejection(
                        Rejection.Code.FLAPPING,
                        recent + " automatic failovers occurred within " + flapping.window()
                                + "; an operator must acknowledge them before the next one")
                : Optional.empty();
    }

    /**
     * In async durability, returns whether an unconfirmed primary was promoted and is in recovery. Its lease is not
     * renewed during fencing, which stops the server, so repeated failover attempts would never let it finish.
     */
    private boolean isUnconfirmedPrimaryStarting() {
        return conditions.reliesOnLease()
                && !conditions.primaryState().confirmed()
                && conditions
                        .freshReport(conditions.primary())
                        .filter(report ->
                                report.role() == ServerRole.PRIMARY && report.postgres() == ServerState.STARTING)
                        .isPresent();
    }

    /** Returns why the reachable standbys cannot support a failover. */
    public Optional<Rejection> standbysRejection() {
        Optional<Rejection> conflict = new RollbackCheck(conditions).conflictingHistoriesRejection();
        if (conflict.isPresent()) {
            return conflict;
        }
        if (!conditions.primaryState().confirmed()
                && conditions
                        .freshReport(conditions.primary())
                        .filter(NodeObservation::canBeDetached)
                        .isPresent()) {
            return Optional.empty();
        }
        List<NodeId> ready = conditions.readyStandbys();
        int needed = conditions.lacksQuorumGuarantee() || conditions.isDataLossAllowed()
                ? 1
                : conditions
                        .rules()
                        .requiredDetachCount(conditions.primaryState().guaranteed());
        if (conditions.usesFenceHook() && ready.isEmpty()) {
            return rejection(
                    Rejection.Code.TOO_FEW_STANDBYS, "no standby is HEALTHY, so there is no candidate to promote");
        }
        if (!conditions.lacksQuorumGuarantee()
                && !conditions.isDataLossAllowed()
                && conditions.primaryState().guaranteed().guaranteesNothing()) {
            return rejection(
                    Rejection.Code.TOO_FEW_STANDBYS, "no standby is yet proven to have every acknowledged write");
        }
        List<NodeId> inQuorum = conditions.lacksQuorumGuarantee() || conditions.isDataLossAllowed()
                ? ready
                : ready.stream()
                        .filter(conditions.primaryState().guaranteed().standbys()::contains)
                        .toList();
        if (inQuorum.size() < needed) {
            return rejection(
                    Rejection.Code.TOO_FEW_STANDBYS,
                    describeMissingStandbys(inQuorum) + describeShortage(needed, inQuorum.size()));
        }
        if (ready.stream().noneMatch(conditions::isEligible)) {
            return rejection(Rejection.Code.NO_CANDIDATE, "every reachable standby is tagged nofailover: " + ready);
        }
        return Optional.empty();
    }

    private String describeShortage(int needed, int ready) {
        if (conditions.lacksQuorumGuarantee() || conditions.isDataLossAllowed()) {
            return "no standby is ready";
        }
        return "a failover needs %d of the standbys %s to find every acknowledged write, but %s ready"
                .formatted(
                        needed,
                        new TreeSet<>(conditions.primaryState().guaranteed().standbys()),
                        switch (ready) {
                            case 0 -> "none is";
                            case 1 -> "only 1 is";
                            default -> "only " + ready + " are";
                        });
    }

    private String describeMissingStandbys(List<NodeId> ready) {
        return conditions.otherNodes().stream()
                .filter(node -> !ready.contains(node))
                .sorted()
                .flatMap(node -> NodeDiagnosis.of(conditions, node).stream())
                .map(diagnosis -> diagnosis + "; ")
                .collect(Collectors.joining());
    }

    private static Optional<Rejection> rejection(Rejection.Code code, String reason) {
        return Optional.of(new Rejection(code, Objects.requireNonNull(reason)));
    }
}
