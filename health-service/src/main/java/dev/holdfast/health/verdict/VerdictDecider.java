package dev.holdfast.health.verdict;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.id.Revision;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/**
 * Derives a verdict from votes.
 *
 * <p>A majority for UP makes the node HEALTHY, and a majority for DOWN makes it UNHEALTHY. Too few voting observers for
 * a majority make it UNKNOWN, which retains the last decision. Enough observers without a majority change nothing.
 * Setting or clearing the degraded flag of a HEALTHY node also requires a majority.
 */
public final class VerdictDecider {

    private VerdictDecider() {}

    /** Decides from the snapshot alone. Equal snapshots give equal decisions. */
    public static VerdictDecision decide(VerdictSnapshot snapshot) {
        VoteTally tally = VoteTally.of(snapshot.node(), snapshot.observers(), snapshot.opinions());
        if (tally.up() >= tally.quorum()) {
            return transitionTo(HealthStatus.HEALTHY, snapshot, tally, tally.describe());
        }
        if (tally.down() >= tally.quorum()) {
            return transitionTo(
                    HealthStatus.UNHEALTHY, snapshot, tally, lastFailure(snapshot, tally) + tally.describe());
        }
        if (!tally.hasQuorum()) {
            String reason = "%d of %d observers can vote, and a verdict needs %d; the last decision is retained"
                    .formatted(tally.voterCount(), tally.expected(), tally.quorum());
            return transitionTo(HealthStatus.UNKNOWN, snapshot, tally, reason);
        }
        return new VerdictDecision(tally, "no majority: " + tally.describe(), Optional.empty());
    }

    /** Returns the result of the latest check that made a voter's opinion DOWN, as the start of a reason. */
    private static String lastFailure(VerdictSnapshot snapshot, VoteTally tally) {
        return snapshot.opinions().stream()
                .filter(opinion ->
                        opinion.opinion() == Opinion.DOWN && tally.voters().contains(opinion.observer()))
                .map(NodeOpinion::evidence)
                .max(Comparator.comparing(ProbeResult::at).thenComparing(ProbeResult::detail))
                .map(result -> "check failed: " + result.detail() + "; ")
                .orElse("");
    }

    private static VerdictDecision transitionTo(
            HealthStatus status, VerdictSnapshot snapshot, VoteTally tally, String reason) {
        Optional<NodeHealth> current = snapshot.current();
        // A node without a verdict is already UNKNOWN, so a missing quorum is not a change.
        HealthStatus before = current.map(NodeHealth::status).orElse(HealthStatus.UNKNOWN);
        boolean degradedBefore = current.map(NodeHealth::degraded).orElse(false);
        boolean degraded = isDegraded(status, degradedBefore, tally);
        if (before == status && degradedBefore == degraded) {
            return new VerdictDecision(tally, reason, Optional.empty());
        }
        Optional<HealthStatus> decided =
                status == HealthStatus.UNKNOWN ? current.flatMap(NodeHealth::decided) : Optional.of(status);
        long incarnation = current.map(NodeHealth::incarnation).orElse(0L) + (status == HealthStatus.UNHEALTHY ? 1 : 0);
        Instant since = before == status ? current.map(NodeHealth::since).orElse(snapshot.now()) : snapshot.now();
        Revision version = current.map(NodeHealth::version).orElse(Revision.NONE);
        NodeHealth change =
                new NodeHealth(snapshot.node(), status, decided, incarnation, since, reason, version, degraded);
        return new VerdictDecision(tally, reason, Optional.of(change));
    }

    private static boolean isDegraded(HealthStatus status, boolean before, VoteTally tally) {
        return switch (status) {
            case HEALTHY ->
                tally.degraded() >= tally.quorum() || (before && tally.up() - tally.degraded() < tally.quorum());
            case UNHEALTHY -> false;
            case UNKNOWN -> before;
        };
    }
}
