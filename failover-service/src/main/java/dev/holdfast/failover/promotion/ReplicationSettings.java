package dev.holdfast.failover.promotion;

import dev.holdfast.failover.promotion.AgentReport.Sender;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FailoverPolicy.OnStandbyLoss;
import dev.holdfast.model.replication.Handover;
import dev.holdfast.model.replication.Lsn;
import dev.holdfast.model.replication.Refusal;
import dev.holdfast.model.replication.Reign;
import dev.holdfast.model.replication.Synchronous;
import dev.holdfast.model.topology.NodeId;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Fits the synchronous settings to the standbys that are there. The claim is weakened before PostgreSQL is told, and
 * strengthened only once the stronger settings are in force everywhere in the primary, and everything acknowledged under the
 * older ones has reached enough standbys of the new ones.
 */
record ReplicationSettings(Situation situation) {

    /** The next settings and claim, one step on the way; the same reign when nothing is to be changed. */
    Reign next() {
        Reign reign = situation.reign();
        Optional<AgentReport> primary =
                situation.freshOfEpoch(situation.primary()).filter(AgentReport::isPrimary);
        if (primary.isEmpty() || primary.get().sender().isEmpty() || !reign.confirmed()) {
            return reign;
        }
        if (!reign.claimed().equals(reign.wanted()) && situation.rules().mayClaim(reign, primary.get())) {
            return reign.withSettings(reign.wanted(), reign.wanted(), reign.wantedStep());
        }
        Synchronous desired = desired(primary.get().sender().get());
        if (desired.equals(reign.wanted())) {
            return reign;
        }
        Synchronous next = desired;
        if (!desired.implies(reign.claimed()) && !reign.claimed().implies(desired)) {
            // Neither is the weaker one: by way of what both imply.
            next = desired.weakest(reign.claimed());
        }
        if (next.equals(reign.wanted())) {
            return reign;
        }
        Synchronous claim = situation.rules().claimBefore(next, reign.claimed());
        return reign.withSettings(claim, next, situation.record().number().step() + 1);
    }

    /** Returns why the primary may not be told to acknowledge commits without a standby. */
    Optional<Refusal> refusalToDegrade() {
        if (situation.record().phase() == FailoverPhase.FENCING
                || !situation.reign().confirmed()) {
            return Requests.running(situation);
        }
        if (situation.fresh(situation.primary()).isEmpty()) {
            return Optional.of(new Refusal(
                    Refusal.Code.NODE_SILENT, "the agent of the primary " + situation.primary() + " is unreachable"));
        }
        // Degrading gives up the proof that a lossless failover and the rollback check need.
        return sender().isPresent()
                        && situation.writesStalledFor(situation.primary()).isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Refusal(
                                Refusal.Code.PRIMARY_NOT_WELL,
                                situation.primary()
                                        + " is not running as the primary with its synchronous settings in effect, or cannot write"));
    }

    /** Returns whether commits wait because too few synchronous standbys are connected to the primary. */
    boolean lacksStandbys() {
        Synchronous wanted = situation.reign().wanted();
        return sender().filter(sender -> wanted.standbys().stream()
                                .filter(sender.flushed()::containsKey)
                                .count()
                        < wanted.required())
                .isPresent();
    }

    private Optional<Sender> sender() {
        return situation
                .freshOfEpoch(situation.primary())
                .filter(AgentReport::isPrimary)
                .flatMap(AgentReport::sender);
    }

    /** Returns the settings of a degraded primary. They are stored before PostgreSQL is told, which stops automatic failover. */
    Reign degraded() {
        return situation
                .reign()
                .withSettings(
                        Synchronous.NONE,
                        Synchronous.NONE,
                        situation.record().number().step() + 1);
    }

    /** After a promotion, running standbys get time to connect. */
    private boolean degradesAutomatically() {
        return situation.policy().onStandbyLoss() == OnStandbyLoss.DEGRADE
                && (situation.hasLasted(situation.policy().timing().promote())
                        || (!situation.isSwitchover()
                                && situation.others().stream().allMatch(this::isOutOfQuorum)));
    }

    private boolean isOutOfQuorum(NodeId node) {
        return situation.isDelayed(node)
                || situation.fresh(node).filter(report -> !report.isDown()).isEmpty();
    }

    /** Without a connected standby the settings stay and commits wait, unless the policy is to degrade. */
    private Synchronous desired(Sender sender) {
        boolean waitsForNobody = situation.reign().wanted().claimsNothing();
        boolean leased = situation.reign().lease().filter(Reign.Lease::taken).isPresent();
        if (situation.isByFence() || (situation.isDeclaredAsync() && (leased || waitsForNobody))) {
            return Synchronous.NONE;
        }
        Set<NodeId> healthy = new HashSet<>();
        for (NodeId node : situation.others()) {
            boolean isMember = situation.reign().wanted().standbys().contains(node);
            Lsn flushed = sender.flushed().get(node);
            boolean caughtUp = isMember || (flushed != null && !flushed.isBefore(sender.since()));
            if (flushed != null
                    && caughtUp
                    && !situation.isDelayed(node)
                    && !situation.record().doubtful().contains(node)) {
                healthy.add(node);
            }
        }
        if (healthy.isEmpty()) {
            return degradesAutomatically()
                    ? Synchronous.NONE
                    : situation.reign().wanted();
        }
        int required = Math.min(situation.policy().synchronousStandbys(), healthy.size());
        if (required == situation.policy().synchronousStandbys()) {
            returning().ifPresent(healthy::add);
        }
        return new Synchronous(required, healthy);
    }

    /** A primary that a switchover has stopped is back in a moment: to change the settings for that long costs more. */
    private Optional<NodeId> returning() {
        return situation
                .record()
                .handover()
                .filter(handover -> handover.kind() == Handover.Kind.SWITCHOVER)
                .map(Handover::former)
                .filter(situation.reign().wanted().standbys()::contains)
                .filter(node -> situation.fresh(node).isPresent())
                .filter(node -> !situation.hasLasted(situation.policy().timing().promote()));
    }
}
