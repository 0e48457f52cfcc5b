package dev.holdfast.region.topology;

import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.platform.store.StateView;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Only observers change verdicts, so the stored ones would read as current forever after the last observer stops. */
final class CurrentHealth {

    private CurrentHealth() {}

    /** Returns a function that shows the verdicts of a cluster as {@code UNKNOWN} if all observers are silent. */
    static UnaryOperator<ClusterSnapshot> of(StateView view) {
        return Observer.allSilentSince(view.observers(), view.now())
                .<UnaryOperator<ClusterSnapshot>>map(last -> snapshot -> withUnknownHealth(snapshot, last))
                .orElse(UnaryOperator.identity());
    }

    private static ClusterSnapshot withUnknownHealth(ClusterSnapshot snapshot, Instant lastHeartbeat) {
        Map<NodeId, NodeHealth> health = new HashMap<>(snapshot.health());
        health.replaceAll((_, verdict) -> verdict.unobservedSince(lastHeartbeat));
        return new ClusterSnapshot(
                snapshot.cluster(),
                snapshot.nodes(),
                health,
                snapshot.primary(),
                snapshot.spares(),
                snapshot.cachePurge(),
                snapshot.off());
    }
}
