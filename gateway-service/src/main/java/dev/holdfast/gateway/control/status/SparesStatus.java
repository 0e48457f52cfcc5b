package dev.holdfast.gateway.control.status;

import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.ClusterSpares.Activation;
import dev.holdfast.model.replication.PendingSpareWork.Takeover;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Redundancy;
import java.util.List;
import java.util.Optional;

/**
 * The spares of an N+1 cluster, as shown on the console.
 *
 * @param epoch counter that increases with each activation or release
 * @param shortfall number of missing nodes for which no spare is left
 * @param active spares that receive traffic
 * @param activating spares whose activation through webhooks is in progress
 * @param paused pause of automatic failover for this cluster. Absent unless paused.
 */
record SparesStatus(
        long epoch,
        int shortfall,
        List<Activation> active,
        List<Takeover> activating,
        Optional<ClusterPrimary.Pause> paused) {

    /** Returns empty if the cluster is not N+1. */
    static Optional<SparesStatus> of(ClusterSnapshot snapshot) {
        if (snapshot.cluster().settings().redundancy() != Redundancy.N_PLUS_ONE) {
            return Optional.empty();
        }
        ClusterSpares spares =
                snapshot.spares().orElse(ClusterSpares.none(snapshot.cluster().id()));
        return Optional.of(new SparesStatus(
                spares.epoch(),
                spares.shortfall(),
                spares.active(),
                spares.pendingWork().takeovers(),
                spares.paused()));
    }
}
