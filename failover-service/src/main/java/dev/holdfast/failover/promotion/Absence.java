package dev.holdfast.failover.promotion;

import dev.holdfast.failover.promotion.AgentReport.Postgres;
import dev.holdfast.model.health.HealthStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * For how long the primary has been away. A server that recovers from a crash answers observers all the while, so their verdict
 * alone doesn't tell.
 */
record Absence(Situation situation) {

    /** In starts: a new primary that nobody saw may have written what is lost with it, so it has longer. */
    private static final int MOST_UNSEEN = 3;

    /**
     * Since when its server has exited, only starts, or is a standby, by its agent's word, and not because it was told to; as it is to be stored.
     * While a standby receives from it, it runs, whatever the agent sees of it. Who is silent says nothing new.
     */
    Optional<Instant> since() {
        if (situation.isByFence() || situation.isPrimaryBeingRestarted()) {
            return Optional.empty();
        }
        Optional<Instant> known = situation.reign().downSince();
        Optional<AgentReport> report = situation.fresh(situation.primary());
        if (report.isEmpty() || report.get().postgres() == Postgres.FENCED) {
            return known;
        }
        boolean demoted = situation.reign().confirmed() && report.get().role() == AgentReport.Role.STANDBY;
        boolean runs = !demoted
                && (report.get().postgres() == Postgres.RUNNING
                        || report.get().postgres() == Postgres.UP
                        || situation.others().stream()
                                .flatMap(node -> situation.fresh(node).stream())
                                .flatMap(other -> other.upstream().stream())
                                .anyMatch(situation.primary()::equals));
        return runs ? Optional.empty() : known.or(() -> Optional.of(now()));
    }

    boolean isTooLong() {
        Duration start = situation.policy().timing().start();
        Duration limit = situation.reign().confirmed() ? start : start.multipliedBy(MOST_UNSEEN);
        return situation.fresh(situation.primary()).isPresent()
                && since().filter(since -> !now().isBefore(since.plus(limit))).isPresent();
    }

    /**
     * Returns the last time at which the primary was known to accept writes, by its agent or by the health checks.
     */
    Instant firstSign() {
        Optional<Duration> stalled = situation.writesStalledFor(situation.primary());
        Optional<AgentReport> report = situation.newest(situation.primary());
        Instant reportedAt = now().minus(report.map(AgentReport::age).orElse(Duration.ZERO));
        if (stalled.isPresent()) {
            return reportedAt.minus(stalled.get());
        }
        Optional<Instant> stopped = since();
        if (stopped.isPresent() || situation.snapshot().verdict() != HealthStatus.UNHEALTHY) {
            return stopped.orElse(now());
        }
        if (situation.isBlockedByItsService()) {
            return reportedAt;
        }
        Instant lastGoodCheck =
                situation.snapshot().failingSince().filter(now()::isAfter).orElse(now());
        // Agents are polled more often than nodes are checked, so the last report of a silent one may be later.
        boolean servedThen = report.filter(
                        last -> last.isPrimary() && last.hearing().overdue())
                .isPresent();
        return servedThen && reportedAt.isAfter(lastGoodCheck) ? reportedAt : lastGoodCheck;
    }

    private Instant now() {
        return situation.snapshot().now();
    }
}
