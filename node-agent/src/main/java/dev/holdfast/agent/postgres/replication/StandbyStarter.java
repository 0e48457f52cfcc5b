package dev.holdfast.agent.postgres.replication;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.agent.postgres.process.ServerObservation;
import dev.holdfast.agent.postgres.wal.WalDivergence;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.postgres.NodeProblem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a standby, and connects it to its upstream only after their WAL has been compared.
 *
 * <p>A standby streams from the start of its last segment. If its primary was rolled back, it would overwrite the only
 * copy of acknowledged writes, and then acknowledge commits that it cannot replay.
 */
public final class StandbyStarter {

    private static final Logger log = LoggerFactory.getLogger(StandbyStarter.class);

    private static final String PROBLEM_SOURCE = "comparison with the primary";

    /** A standby that is not consistent yet can depend on its upstream to finish starting. */
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

    private final LocalServer local;
    private final WalComparison comparison;

    public StandbyStarter(LocalServer local) {
        this.local = local;
        this.comparison = new WalComparison(local);
    }

    /**
     * Starts the standby unless it is running, and returns when it accepts queries. It has no upstream unless that is a
     * reachable primary with all of the standby's WAL.
     *
     * @throws PostgresException if the settings cannot be applied, or the server does not start. An upstream that is
     *     unreachable or lacks WAL is not an error
     * @throws InterruptedException if interrupted during a wait; a server that was started keeps running
     */
    public void start(Optional<Endpoint> upstream) throws PostgresException, InterruptedException {
        Optional<Endpoint> verified = upstream.filter(this::canConnectTo);
        LocalServer.StartupTask retry = verified.equals(upstream) ? () -> {} : new Retry(upstream.orElseThrow());
        if (!local.isRunning()) {
            local.configuration().configure(local.configuration().standbySettings(verified), false);
            local.start(retry);
        } else if (local.isReady()) {
            local.configuration().apply(local.configuration().standbySettings(verified), false);
        } else {
            boolean signaled =
                    local.configuration().applyBySignal(local.configuration().standbySettings(verified), false);
            local.start(signaled || upstream.isEmpty() ? retry : new Retry(upstream.get()));
        }
    }

    /**
     * Connects a running standby to the upstream, if that is a reachable primary with all of the standby's WAL.
     *
     * @throws PostgresException if the settings cannot be written or the server cannot be signaled. If the comparison
     *     fails, the result is false instead
     */
    public boolean connect(Endpoint upstream) throws PostgresException {
        return canConnectTo(upstream)
                && local.configuration()
                        .applyBySignal(local.configuration().standbySettings(Optional.of(upstream)), false);
    }

    /** Tries to connect at intervals until it succeeds. */
    private final class Retry implements LocalServer.StartupTask {
        private final Endpoint upstream;
        private long lastAttempt = local.poller().now();
        private boolean connected;

        Retry(Endpoint upstream) {
            this.upstream = upstream;
        }

        @Override
        public void run() throws PostgresException {
            if (!connected && local.poller().now() - lastAttempt >= RETRY_INTERVAL.toNanos()) {
                connected = connect(upstream);
                lastAttempt = local.poller().now();
            }
        }
    }

    private boolean canConnectTo(Endpoint upstream) {
        if (local.dataDirectory().hasBackupLabel()) {
            return true; // A new copy has acknowledged nothing, and may not have a complete checkpoint.
        }
        try (PostgresClient source = local.clientFor(upstream).withConnectionPool()) {
            ServerObservation primary = source.observe(local.timeouts().call());
            var control = local.dataDirectory().readControlFile();
            return !primary.inRecovery()
                    && control.state().wasStandby()
                    && control.systemIdentifier().equals(primary.systemIdentifier())
                    && compare(source, primary).result() == WalComparison.Result.PREFIX
                    && !comparison.aimsAtAbandonedTimeline(source, primary);
        } catch (PostgresException e) {
            log.info("Not connecting to {} until its WAL can be compared: {}", upstream, e.getMessage());
            return false;
        }
    }

    /**
     * The result of a comparison.
     *
     * @param ahead why the standby must keep its data; empty unless it conflicts with the primary's own timeline, or did
     *     with that of an earlier primary and still has WAL that this one lacks
     */
    record Comparison(WalComparison.Result result, Optional<String> ahead) {}

    /** Compares the standby with a primary, and reports whether it is ahead of it. */
    Comparison compare(PostgresClient source, ServerObservation primary) throws PostgresException {
        WalDivergence.Local own = comparison.localEnd(primary.segmentSize());
        WalComparison.Result result = comparison.compare(own, source, primary);
        boolean isAhead = local.dataDirectory().isMarkedAhead()
                ? !result.isContained()
                : result == WalComparison.Result.CONFLICTING && own.timeline() == primary.timeline();
        if (!isAhead) {
            forgetComparison();
            return new Comparison(result, Optional.empty());
        }
        NodeProblem problem = new NodeProblem(NodeProblem.Type.AHEAD_OF_PRIMARY, describeAhead(own));
        local.problems().update(PROBLEM_SOURCE, List.of(problem));
        String drift = "This node " + problem.description();
        local.driftLog().record(drift, false);
        // After the next promotion, this WAL would look like the unacknowledged end of a former timeline.
        local.dataDirectory().markAhead(true);
        return new Comparison(result, Optional.of(drift));
    }

    /**
     * Withdraws the report that the standby is ahead, because its data, its role or its upstream is being replaced.
     *
     * @throws PostgresException if the mark in the data directory cannot be deleted; the report then remains
     */
    public void forgetComparison() throws PostgresException {
        local.dataDirectory().markAhead(false);
        local.problems().clear(PROBLEM_SOURCE);
    }

    static String describeAhead(WalDivergence.Local own) {
        return "is ahead of the primary on timeline " + own.timeline() + ": the primary lacks its WAL before LSN "
                + own.end() + ", and may have been rolled back";
    }
}
