package dev.holdfast.region.topology;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.platform.store.StateView;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Only observers change verdicts, so the stored ones would read as current forever after the last observer stops. */
final class CurrentHealth {

    /** Much longer than the interval between heartbeats, so that a slow store does not hide the verdicts. */
    private static final Duration MAX_SILENCE = Duration.ofSeconds(30);

    private CurrentHealth() {}

    /** Returns a function that shows the verdicts of a cluster as {@code UNKNOWN} if all observers are silent. */
    static UnaryOperator<ClusterSnapshot> of(StateView view) {
        return view.observers().stream()
                .map(Observer::heartbeatAt)
                .max(Comparator.naturalOrder())
                .filter(last -> last.plus(MAX_SILENCE).isBefore(view.now()))
                .<UnaryOperator<ClusterSnapshot>>map(last -> snapshot -> withUnknownHealth(snapshot, last))
                .orElse(UnaryOperator.identity());
    }

    private static ClusterSnapshot withUnknownHealth(ClusterSnapshot snapshot, Instant lastHeartbeat) {
        Map<NodeId, NodeHealth> health = new HashMap<>(snapshot.health());
        health.replaceAll((_, verdict) -> verdict.with()
                .status(HealthStatus.UNKNOWN)
                .since(lastHeartbeat)
                .reason("no observer is running; the last decision is retained")
                .build());
        return new ClusterSnapshot(
                snapshot.cluster(),
                snapshot.nodes(),
                health,
                snapshot.primary(),
                snapshot.spares(),
                snapshot.traffic(),
                snapshot.off());
    }
}
