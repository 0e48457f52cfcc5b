package dev.holdfast.failover.primary.api;

import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.GlobalPause;
import java.util.Optional;

/**
 * The state of the global pause of automatic failover.
 *
 * @param paused global pause, if any. Clusters can also be paused individually.
 */
public record PauseView(Optional<ClusterPrimary.Pause> paused) {

    static PauseView of(Optional<GlobalPause> pause) {
        return new PauseView(pause.map(GlobalPause::pause));
    }
}
