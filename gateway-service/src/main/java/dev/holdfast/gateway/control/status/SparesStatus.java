package dev.holdfast.gateway.control.status;

import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.ClusterSpares.Activation;
import dev.holdfast.model.replication.SpareWork.Takeover;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Redundancy;
import java.util.List;
import java.util.Optional;

/**
 * The spares of an N+1 cluster as the status page shows them.
 *
 * @param epoch grows with each spare that is activated or released
 * @param lacking how many nodes more would have to take traffic, and no spare is left for them
 * @param active the spares that take traffic
 * @param called those that are about to, where webhooks activate spares
 * @param paused of this cluster alone
 */
record SparesStatus(
        long epoch,
        int lacking,
        List<Activation> active,
        List<Takeover> called,
        Optional<ClusterPrimary.Pause> paused) {

    /** Empty for a cluster that has none by its nature. */
    static Optional<SparesStatus> of(ClusterState.Members members) {
        if (members.cluster().settings().redundancy() != Redundancy.N_PLUS_ONE) {
            return Optional.empty();
        }
        ClusterSpares known =
                members.spares().orElse(ClusterSpares.none(members.cluster().id()));
        return Optional.of(new SparesStatus(
                known.epoch(), known.lacking(), known.active(), known.work().takeovers(), known.paused()));
    }
}
