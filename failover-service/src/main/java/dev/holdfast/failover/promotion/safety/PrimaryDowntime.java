package dev.holdfast.failover.promotion.safety;

import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.ServerState;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Tracks how long the primary has been down. The observers' verdict is not sufficient, because a server in crash
 * recovery keeps responding to them.
 */
public record PrimaryDowntime(FailoverConditions conditions) {

    /** Multiplies the start timeout for an unconfirmed primary, which may hold writes that would be lost with it. */
    private static final int UNCONFIRMED_TIMEOUT_FACTOR = 3;

    /**
     * Returns the time to store as the start of the downtime: since when the agent has reported the server as exited,
     * starting or a standby without a command to that effect. The server counts as running while any standby streams
     * from it. Without a fresh report, the stored value is kept.
     */
    public Optional<Instant> downSince() {
        if (conditions.usesFenceHook() || conditions.isPrimaryBeingRestarted()) {
            return Optional.empty();
        }
        Optional<Instant> stored = conditions.primaryState().downSince();
        Optional<NodeObservation> report = conditions.freshReport(conditions.primary());
        if (report.isEmpty() || report.get().postgres() == ServerState.FENCED) {
            return stored;
        }
        boolean demoted = conditions.primaryState().confirmed() && report.get().role() == ServerRole.STANDBY;
        boolean running = !demoted
                && (report.get().postgres() == ServerState.RUNNING
                        || report.get().postgres() == ServerState.UP
                        || conditions.otherNodes().stream()
                                .flatMap(node -> conditions.freshReport(node).stream())
                                .flatMap(other -> other.upstream().stream())
                                .anyMatch(conditions.primary()::equals));
        return running ? Optional.empty() : stored.or(() -> Optional.of(now()));
    }

    boolean exceedsStartTimeout() {
        Duration start = conditions.policy().timing().start();
        Duration limit = conditions.primaryState().confirmed() ? start : start.multipliedBy(UNCONFIRMED_TIMEOUT_FACTOR);
        return conditions.freshReport(conditions.primary()).isPresent()
                && downSince()
                        .filter(since -> !now().isBefore(since.plus(limit)))
                        .isPresent();
    }

    /** Returns when the primary was last known to accept writes, according to its agent or the health checks. */
    public Instant outageStart() {
        Optional<Duration> stalled = conditions.writesStalledFor(conditions.primary());
        Optional<NodeObservation> report = conditions.latestReport(conditions.primary());
        Instant reportedAt = now().minus(report.map(NodeObservation::age).orElse(Duration.ZERO));
        if (stalled.isPresent()) {
            return reportedAt.minus(stalled.get());
        }
        Optional<Instant> stopped = downSince();
        if (stopped.isPresent() || conditions.snapshot().verdict() != HealthStatus.UNHEALTHY) {
            return stopped.orElse(conditions.isPrimaryDisconnected() ? reportedAt : now());
        }
        if (conditions.isBlockedByServingPrimary()) {
            return reportedAt;
        }
        Instant lastGoodCheck =
                conditions.snapshot().failingSince().filter(now()::isAfter).orElse(now());
        // Agents are polled more often than nodes are checked, so an unreachable agent's last report may be later.
        boolean wasServing = report.filter(
                        last -> last.isPrimary() && last.freshness().overdue())
                .isPresent();
        return wasServing && reportedAt.isAfter(lastGoodCheck) ? reportedAt : lastGoodCheck;
    }

    private Instant now() {
        return conditions.snapshot().now();
    }
}
