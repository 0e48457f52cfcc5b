package dev.holdfast.failover.upgrade.decision;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.postgres.ReplicationSlot;
import dev.holdfast.model.replication.Hold;
import dev.holdfast.model.replication.ListenerRedirect;
import dev.holdfast.platform.store.operation.OperationState;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Decides every change of an upgrade's state, of its holds and of its listeners. A method that returns no decision finds
 * nothing to change. See ADR 72.
 */
public final class UpgradeDecider {

    private UpgradeDecider() {}

    /** Returns what the upgrade needs from one of its clusters now. */
    public static List<Hold> holds(UpgradeSnapshot snapshot, ClusterId cluster) {
        if (snapshot.currentStep().isEmpty()) {
            return List.of();
        }
        Upgrade upgrade = snapshot.upgrade();
        String subject = "the upgrade of " + upgrade.source() + " to " + upgrade.target();
        Map<Hold.Type, String> reasons = new EnumMap<>(Hold.Type.class);
        boolean isServing = cluster.equals(upgrade.serving());
        switch (snapshot.currentStep().orElseThrow()) {
            case UpgradeSteps.CLEAN_UP_SERVING, UpgradeSteps.CLEAN_UP_SUBSCRIBER -> {}
            case UpgradeSteps.AWAIT_APPROVAL -> {
                if (isServing && !hasFailoverSlots(snapshot)) {
                    reasons.put(
                            Hold.Type.KEEP_PRIMARY,
                            "a new primary would lack the replication slots of " + subject + ", and end "
                                    + (upgrade.hasCutOver() ? "its rollback" : "it"));
                }
            }
            default ->
                reasons.put(Hold.Type.KEEP_RUNNING, "an interruption could end " + subject + ", or repeat its work");
        }
        if (upgrade.pausesWrites() && (isServing || cluster.equals(upgrade.source()))) {
            reasons.put(Hold.Type.WRITES_PAUSED, subject + " is moving the listeners");
        }
        if (!isServing) {
            reasons.put(Hold.Type.WRITES_FENCED, "cluster " + upgrade.serving() + " is serving during " + subject);
        }
        // The subscriber needs this in advance, because it gets its slots while writes are paused.
        if (upgrade.failoverSlotClusters().contains(cluster)) {
            reasons.put(
                    Hold.Type.SYNCHRONIZE_SLOTS, "the replication slots of " + subject + " must survive a new primary");
        }
        return reasons.entrySet().stream()
                .map(reason ->
                        new Hold(reason.getKey(), snapshot.operation().id().toString(), reason.getValue()))
                .toList();
    }

    /** A switchover is then rejected only until a standby has synchronized them. */
    private static boolean hasFailoverSlots(UpgradeSnapshot snapshot) {
        String prefix = ReplicationSlot.UPGRADE_PREFIX + snapshot.upgrade().stream() + "_";
        return snapshot.primary(snapshot.upgrade().serving()).stream()
                .flatMap(primary -> primary.record().failoverSlots().names().stream())
                .anyMatch(name -> name.startsWith(prefix));
    }

    /** Returns why the replication has ended for good, as far as the store shows. */
    public static Optional<String> lostStream(UpgradeSnapshot snapshot) {
        for (ClusterId cluster : snapshot.clusterIds()) {
            if (snapshot.primary(cluster).isEmpty()) {
                return Optional.of("Cluster " + cluster + " was deleted.");
            }
        }
        Upgrade upgrade = snapshot.upgrade();
        NodeId primary = primaryOf(snapshot, upgrade.serving());
        if (primary.equals(upgrade.publisher())
                || hasFailoverSlots(snapshot)
                || snapshot.currentStep().equals(Optional.of(UpgradeSteps.PREPARE))) {
            return Optional.empty();
        }
        return Optional.of("The primary of cluster " + upgrade.serving() + " has changed from " + upgrade.publisher()
                + " to " + primary + ", which does not have the replication slots.");
    }

    private static NodeId primaryOf(UpgradeSnapshot snapshot, ClusterId cluster) {
        return snapshot.primary(cluster).orElseThrow().record().primaryState().primary();
    }

    /** Returns how the outcome of a task counts. A task that fails while a primary is down has only been interrupted. */
    public static TaskOutcome classify(UpgradeSnapshot snapshot, TaskOutcome outcome) {
        return outcome.state() == TaskOutcome.State.FAILED && !snapshot.arePrimariesUp()
                ? new TaskOutcome(TaskOutcome.State.UNREACHABLE, outcome.detail())
                : outcome;
    }

    /** Records the node that gets the slots. A switchover may have replaced the primary before the holds were published. */
    public static Optional<UpgradeDecision> prepared(UpgradeSnapshot snapshot) {
        Upgrade upgrade = snapshot.upgrade();
        if (!snapshot.isRunning(UpgradeSteps.PREPARE) || lostStream(snapshot).isPresent()) {
            return Optional.empty();
        }
        NodeId primary = primaryOf(snapshot, upgrade.source());
        return primary.equals(upgrade.publisher())
                ? Optional.empty()
                : decision(
                        snapshot,
                        upgrade.withPublisher(primary),
                        UpgradeEvent.UPGRADE_CHANGED,
                        "Copying from " + primary);
    }

    /** Records that the step has found the data equal in these {@link UpgradeSnapshot#epochs}. */
    public static Optional<UpgradeDecision> compared(
            UpgradeSnapshot snapshot, String step, String epochs, String detail) {
        return snapshot.isRunning(step)
                ? decision(
                        snapshot,
                        snapshot.upgrade().withComparedEpochs(Optional.of(epochs)),
                        UpgradeEvent.UPGRADE_CHANGED,
                        detail)
                : Optional.empty();
    }

    /** Gives up the rollback once the replication has ended. Before the cutover, the upgrade must fail instead. */
    public static Optional<UpgradeDecision> loseRollback(UpgradeSnapshot snapshot, String reason) {
        Upgrade upgrade = snapshot.upgrade();
        if (!upgrade.hasCutOver() || snapshot.primary(upgrade.target()).isEmpty()) {
            return Optional.empty();
        }
        return decision(
                snapshot,
                upgrade.withRollbackLost(Optional.of(reason)),
                UpgradeEvent.UPGRADE_ROLLBACK_LOST,
                "A rollback is no longer possible. " + reason);
    }

    /**
     * Returns why no attempt of the step may begin or commit.
     *
     * @param compared the {@link UpgradeSnapshot#declarationVersions} that were found equivalent
     */
    public static Optional<String> refusal(UpgradeSnapshot snapshot, String step, List<Revision> compared) {
        if (snapshot.operation().state() != OperationState.RUNNING || !snapshot.isRunning(step)) {
            return Optional.of("The upgrade is stopping.");
        }
        Optional<String> lost = lostStream(snapshot);
        if (lost.isPresent()) {
            return lost;
        }
        if (!snapshot.isCompared()) {
            return Optional.of("The primary of a cluster has changed since the data was compared.");
        }
        return snapshot.declarationVersions().equals(compared)
                ? Optional.empty()
                : Optional.of("The declaration of a cluster has changed since the two were compared.");
    }

    /** Begins the only attempt of the step, unless there is a {@link #refusal}. */
    public static Optional<UpgradeDecision> begin(
            UpgradeSnapshot snapshot, String step, List<Revision> compared, Duration timeLimit) {
        Upgrade upgrade = snapshot.upgrade();
        if (upgrade.attemptOf(step).isPresent()
                || refusal(snapshot, step, compared).isPresent()) {
            return Optional.empty();
        }
        return decision(
                snapshot,
                upgrade.withAttempt(upgrade.attempt() + 1)
                        .withLastCutover(Optional.of(
                                new Upgrade.Attempt(step, snapshot.now(), false, Optional.empty(), Optional.empty()))),
                UpgradeEvent.UPGRADE_CUTOVER_STARTED,
                "Moving the listeners from cluster %s to cluster %s within %s"
                        .formatted(upgrade.serving(), upgrade.subscriber(), seconds(timeLimit)));
    }

    /** Makes the gateways hold new connections, unless another replica has aborted the attempt. */
    public static Optional<UpgradeDecision> holdListeners(UpgradeSnapshot snapshot, String step) {
        Upgrade upgrade = snapshot.upgrade();
        return upgrade.attemptOf(step)
                .filter(Upgrade.Attempt::awaitsDecision)
                .map(attempt -> new UpgradeDecision(
                        upgrade,
                        Optional.of(new ListenerRedirect(upgrade.serving(), Optional.of(attempt.startedAt()), false)),
                        UpgradeEvent.UPGRADE_LISTENERS_HELD,
                        "Holding new read-write connections"));
    }

    /** Aborts the attempt, unless it is decided. Any replica may do so. */
    public static Optional<UpgradeDecision> abort(UpgradeSnapshot snapshot, String step, String reason) {
        Upgrade upgrade = snapshot.upgrade();
        return upgrade.attemptOf(step)
                .filter(Upgrade.Attempt::awaitsDecision)
                .flatMap(attempt -> decision(
                        snapshot,
                        upgrade.withLastCutover(Optional.of(attempt.withFailure(Optional.of(reason)))),
                        UpgradeEvent.UPGRADE_CUTOVER_ABORTED,
                        "Cluster " + upgrade.serving() + " resumes. " + reason));
    }

    /**
     * Commits an undecided attempt whose subscriber has caught up with the fenced cluster, or aborts it if there is a
     * {@link #refusal}. Only the caller of {@link #begin} may do so.
     */
    public static Optional<UpgradeDecision> commit(UpgradeSnapshot snapshot, String step, List<Revision> compared) {
        Optional<String> refusal = refusal(snapshot, step, compared);
        if (refusal.isPresent()) {
            return abort(snapshot, step, refusal.get());
        }
        Upgrade upgrade = snapshot.upgrade();
        return upgrade.attemptOf(step)
                .filter(Upgrade.Attempt::awaitsDecision)
                .flatMap(attempt -> decision(
                        snapshot,
                        upgrade.withServing(upgrade.subscriber())
                                .withPublisher(primaryOf(snapshot, upgrade.subscriber()))
                                .withStream(upgrade.attempt())
                                .withLastCutover(Optional.of(attempt.withCommitted(true))),
                        UpgradeEvent.UPGRADE_CUTOVER_COMMITTED,
                        "Cluster %s is fenced, and cluster %s has all its data"
                                .formatted(upgrade.serving(), upgrade.subscriber())));
    }

    /** Gives the listeners to the serving cluster, which accepts writes again after a decided attempt. */
    public static Optional<UpgradeDecision> release(UpgradeSnapshot snapshot, String step) {
        Upgrade upgrade = snapshot.upgrade();
        return upgrade.attemptOf(step)
                .filter(attempt -> attempt.pause().isEmpty())
                .map(attempt -> {
                    Duration pause = Duration.between(attempt.startedAt(), snapshot.now())
                            .truncatedTo(ChronoUnit.MILLIS);
                    return new UpgradeDecision(
                            upgrade.withLastCutover(Optional.of(attempt.withPause(Optional.of(pause)))),
                            upgrade.hasCutOver()
                                    ? Optional.of(new ListenerRedirect(upgrade.target(), Optional.empty(), false))
                                    : Optional.empty(),
                            UpgradeEvent.UPGRADE_LISTENERS_RELEASED,
                            "The listeners lead to cluster " + upgrade.serving() + ", after a pause of "
                                    + seconds(pause));
                });
    }

    /** Returns where the listeners lead once the upgrade has ended. */
    public static Optional<ListenerRedirect> finalRedirect(UpgradeSnapshot snapshot) {
        // The deletion of the target has removed the redirect, and its ID may be in use again.
        return snapshot.redirect()
                .filter(redirect -> redirect.to().equals(snapshot.upgrade().target()))
                .map(redirect -> new ListenerRedirect(redirect.to(), Optional.empty(), true));
    }

    private static Optional<UpgradeDecision> decision(
            UpgradeSnapshot snapshot, Upgrade next, UpgradeEvent event, String message) {
        return Optional.of(new UpgradeDecision(next, snapshot.redirect(), event, message));
    }

    /** Formats a duration as in {@code 0.25 s}. */
    public static String seconds(Duration duration) {
        return String.format(Locale.ROOT, "%.2f s", duration.toMillis() / 1000.0);
    }
}
