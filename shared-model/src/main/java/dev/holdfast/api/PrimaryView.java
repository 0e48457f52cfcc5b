package dev.holdfast.api;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FailoverPolicy.Durability;
import dev.holdfast.model.replication.Handover;
import dev.holdfast.model.replication.HookRun;
import dev.holdfast.model.replication.OpenLoss;
import dev.holdfast.model.replication.PauseEverywhere;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Refusal;
import dev.holdfast.model.replication.Reign;
import dev.holdfast.model.replication.ScheduledSwitchover;
import dev.holdfast.model.replication.Servicing;
import dev.holdfast.model.replication.Synchronous;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The primary of a cluster as the API shows it.
 *
 * @param epoch grows whenever the primary may change
 * @param since when the phase began
 * @param primary the only node that may be primary in this epoch
 * @param confirmed whether it has been seen as primary since it was designated
 * @param claimed which standbys hold every acknowledged write, at least so many of them
 * @param wanted what PostgreSQL is told to wait for
 * @param durability what acknowledged writes rely on at this moment: ASYNC while nothing but a lease bounds the primary
 * @param durabilityRisks reasons why {@code claimed} may lack acknowledged writes; empty if there are none
 * @param lease how long the primary may go on without a controller; empty when it needs no lease
 * @param openLosses former primaries that have to come back until it is known what was lost with them
 * @param handover the failover or switchover that runs
 * @param blocked why nothing is done although something is wrong
 * @param doubtful nodes that are cloned before they count again
 * @param servicing the nodes that are being cloned or restarted, and how the newest restart of each went
 * @param paused nothing begins by itself while it is present
 * @param pausedEverywhere nothing begins by itself in any cluster while it is present
 * @param scheduled the switchover that is to begin at a time
 * @param hooks those that are due and have not answered yet, and those that refuse the switchover
 * @param warnings side effects of an accepted request, such as replication slots that are lost; otherwise empty
 */
public record PrimaryView(
        ClusterId cluster,
        long epoch,
        FailoverPhase phase,
        Instant since,
        NodeId primary,
        boolean confirmed,
        Synchronous claimed,
        Synchronous wanted,
        Durability durability,
        List<String> durabilityRisks,
        Optional<Duration> lease,
        List<OpenLoss> openLosses,
        Optional<Handover> handover,
        Optional<Refusal> blocked,
        Set<NodeId> doubtful,
        Servicing servicing,
        Optional<ClusterPrimary.Pause> paused,
        Optional<ClusterPrimary.Pause> pausedEverywhere,
        Optional<ScheduledSwitchover> scheduled,
        List<HookRun> hooks,
        List<String> warnings,
        Revision version) {

    public PrimaryView {
        // Absent in responses that an older version has stored for an idempotency key.
        warnings = List.copyOf(requireNonNullElse(warnings, List.of()));
    }

    /** The primary as {@code view} has it. */
    public static PrimaryView of(Optional<PauseEverywhere> everywhere, ClusterPrimary primary) {
        return of(everywhere, primary, List.of());
    }

    /** Returns the view for the response to a request that has side effects. */
    public static PrimaryView of(Optional<PauseEverywhere> everywhere, ClusterPrimary primary, List<String> warnings) {
        PrimaryRecord record = primary.record();
        return new PrimaryView(
                primary.cluster(),
                record.number().epoch(),
                record.phase(),
                record.since(),
                record.reign().primary(),
                record.reign().confirmed(),
                record.reign().claimed(),
                record.reign().wanted(),
                record.reign().restsOnLease() ? Durability.ASYNC : Durability.QUORUM,
                record.drift().durabilityRisks(),
                record.reign().lease().map(Reign.Lease::longest),
                record.possibleLosses(),
                record.handover(),
                record.blocked(),
                record.doubtful(),
                record.servicing(),
                primary.paused(),
                everywhere.map(PauseEverywhere::pause),
                primary.scheduled(),
                primary.hooks().runs(),
                warnings,
                version(everywhere, primary));
    }

    /** Of all that the view of this primary shows. */
    public static Revision version(Optional<PauseEverywhere> everywhere, ClusterPrimary primary) {
        return everywhere
                .map(PauseEverywhere::version)
                .filter(pause -> pause.isAfter(primary.version()))
                .orElse(primary.version());
    }
}
