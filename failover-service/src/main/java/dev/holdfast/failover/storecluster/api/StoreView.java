package dev.holdfast.failover.storecluster.api;

import dev.holdfast.failover.promotion.model.FailoverReadiness;
import dev.holdfast.failover.promotion.model.Member;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.storecluster.decision.StoreEvent;
import dev.holdfast.failover.storecluster.decision.StoreObservation;
import dev.holdfast.failover.storecluster.decision.StoreRecord;
import dev.holdfast.failover.storecluster.decision.StoreStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.ServerState;
import dev.holdfast.model.replication.SyncQuorum;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * The state of the store cluster.
 *
 * @param managed whether Holdfast runs the store as a cluster. If not, only {@code problems} can have a value.
 * @param recordLocation etcd key or ConfigMap that holds the primary record
 * @param primary the only node that may be primary in this epoch. Absent before bootstrap.
 * @param epoch increases whenever the primary may change
 * @param phase phase of the failover state machine
 * @param guaranteed synchronous quorum that is guaranteed to have every acknowledged change
 * @param blocked reason that no action is taken despite a fault
 * @param readiness whether the store could fail over now, which also requires etcd or the Kubernetes API
 * @param problems reasons that the store is unavailable or, if it is managed, would not survive the loss of any node
 * @param nodes the three nodes, as the responding replica sees them
 * @param events up to 50 recent decisions, oldest first
 */
@RecordBuilder
public record StoreView(
        boolean managed,
        Optional<String> recordLocation,
        Optional<NodeId> primary,
        Optional<Long> epoch,
        Optional<FailoverPhase> phase,
        Optional<SyncQuorum> guaranteed,
        Optional<Rejection> blocked,
        Optional<FailoverReadiness> readiness,
        List<String> problems,
        List<StoreNodeView> nodes,
        List<StoreEvent> events) {

    /** @param failingSince since when this replica has been unable to write to the store */
    static StoreView unmanaged(Optional<Instant> failingSince) {
        return StoreViewBuilder.builder()
                .problems(failingSince.stream()
                        .map(since ->
                                ("The store has accepted no write since %s. Until it does, no primary fails over and"
                                                + " no verdict changes. Gateways keep routing.")
                                        .formatted(since.truncatedTo(ChronoUnit.SECONDS)))
                        .toList())
                .nodes(List.of())
                .events(List.of())
                .build();
    }

    /**
     * A node of the store cluster.
     *
     * @param id node ID
     * @param region configured region
     * @param zone configured zone
     * @param state state of the server, such as {@code RUNNING}, or {@code UNREACHABLE} if its agent does not respond
     * @param role role of a running server
     * @param upstream node from which a standby streams
     * @param position timeline and flush LSN of a running server
     */
    public record StoreNodeView(
            NodeId id,
            RegionId region,
            ZoneId zone,
            String state,
            Optional<ServerRole> role,
            Optional<NodeId> upstream,
            Optional<WalPosition> position) {}

    static StoreView of(StoreStatus status) {
        Optional<PrimaryRecord> record = status.record().map(StoreRecord::primary);
        StoreObservation observation = status.observation();
        return new StoreView(
                true,
                Optional.of(status.location()),
                record.map(known -> known.primaryState().primary()),
                record.map(known -> known.fencingToken().epoch()),
                record.map(PrimaryRecord::phase),
                record.map(known -> known.primaryState().guaranteed()),
                record.flatMap(PrimaryRecord::blocked),
                status.readiness(),
                status.problems(),
                observation.members().stream()
                        .map(member -> toNodeView(member, observation.currentReport(member.id())))
                        .toList(),
                status.record().map(StoreRecord::events).orElse(List.of()));
    }

    private static StoreNodeView toNodeView(Member member, Optional<NodeObservation> report) {
        Optional<NodeObservation> running = report.filter(known -> known.postgres() == ServerState.RUNNING);
        return new StoreNodeView(
                member.id(),
                member.region(),
                member.zone(),
                report.map(known -> known.postgres().name()).orElse("UNREACHABLE"),
                running.map(NodeObservation::role),
                running.flatMap(NodeObservation::upstream),
                running.map(NodeObservation::position));
    }
}
