package dev.holdfast.failover.consistency;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.agent.CheckRequest;
import dev.holdfast.api.agent.CheckResponse;
import dev.holdfast.api.report.ConsistencyCheckResult;
import dev.holdfast.api.report.ConsistencyCheckResult.Outcome;
import dev.holdfast.failover.agent.AgentClientFactory;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.policy.ConsistencyCheck;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.platform.client.CallFailures;
import dev.holdfast.platform.lifecycle.StopSignal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.springframework.web.client.RestClientException;

/**
 * Runs the consistency checks of one cluster on its primary and on a standby, in a background thread.
 *
 * <p>Writes continue meanwhile, so the two servers cannot be queried at the same instant. The primary is queried first,
 * then the standby once it has replayed the WAL behind the primary's result. Equal results show that the standby lacks
 * nothing that the check covers. Otherwise the primary is queried again. If it now matches the standby, a write
 * intervened. If it returns a third value, the check is undecided. If it is unchanged, the servers differ. A change
 * that is briefly visible on only one server, such as a commit that awaits acknowledgment, appears on both in a later
 * attempt.
 *
 * <p>Not thread-safe.
 */
public final class ConsistencyChecker implements AutoCloseable {

    /** A difference that persists for this many attempts is not caused by timing. */
    private static final int MAX_ATTEMPTS = 3;

    /** Longer than a commit waits for acknowledgment in a healthy cluster. */
    public static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    /** Time allowed for connecting, in addition to the replay timeout and the query timeout. */
    private static final Duration CONNECTION_MARGIN = Duration.ofSeconds(5);

    private final ClusterId cluster;
    private final AgentClientFactory clientFactory;
    private final Executor executor;
    private final Duration retryInterval;
    private final Runnable onComplete;
    private final StopSignal closed = new StopSignal();
    private long startedEpoch;
    private volatile Optional<Results> results = Optional.empty();

    private record Results(long epoch, List<ConsistencyCheckResult> checks) {}

    /** A node and the endpoint of its agent. */
    public record CheckTarget(NodeId node, AgentAddress agent) {}

    /** Creates a checker that calls {@code onComplete}, which must not block, when all checks have finished. */
    public ConsistencyChecker(
            ClusterId cluster,
            AgentClientFactory clientFactory,
            Executor executor,
            Duration retryInterval,
            Runnable onComplete) {
        this.cluster = cluster;
        this.clientFactory = clientFactory;
        this.executor = executor;
        this.retryInterval = retryInterval;
        this.onComplete = onComplete;
    }

    public boolean hasStartedInEpoch(long epoch) {
        return startedEpoch == epoch;
    }

    /** Starts the checks for the epoch. */
    public void start(long epoch, FailoverPolicy.Verification declared, CheckTarget primary, CheckTarget standby) {
        startedEpoch = epoch;
        executor.execute(() -> {
            List<ConsistencyCheckResult> found = declared.checks().stream()
                    .map(check -> compareWithRetries(check, declared.timeout(), primary, standby))
                    .toList();
            results = Optional.of(new Results(epoch, found));
            onComplete.run();
        });
    }

    /** Returns the results for the epoch, or empty until all checks have finished. */
    public Optional<List<ConsistencyCheckResult>> results(long epoch) {
        return results.filter(found -> found.epoch() == epoch).map(Results::checks);
    }

    /** Returns an undecided result for each check, for use when no standby follows the primary. */
    public static List<ConsistencyCheckResult> noStandbyResults(FailoverPolicy.Verification declared) {
        return declared.checks().stream()
                .map(check -> ConsistencyCheckResult.withoutComparison(
                        check.name(),
                        Outcome.UNDECIDED,
                        "no standby follows the primary, so there is nothing to compare"))
                .toList();
    }

    private ConsistencyCheckResult compareWithRetries(
            ConsistencyCheck check, Duration timeout, CheckTarget primary, CheckTarget standby) {
        ConsistencyCheckResult result = compareOnce(check, timeout, primary, standby);
        for (int attempts = 1;
                attempts < MAX_ATTEMPTS && result.outcome() != Outcome.SAME && !closed.await(retryInterval);
                attempts++) {
            result = compareOnce(check, timeout, primary, standby);
        }
        return result;
    }

    private ConsistencyCheckResult compareOnce(
            ConsistencyCheck check, Duration timeout, CheckTarget primary, CheckTarget standby) {
        CheckResponse before = runCheck(check, timeout, primary, Optional.empty());
        if (before.result().isEmpty()) {
            return failedResult(check, primary, standby, before);
        }
        CheckResponse standbyResponse = runCheck(check, timeout, standby, before.position());
        if (standbyResponse.result().isEmpty()) {
            return failedResult(check, standby, standby, standbyResponse);
        }
        if (standbyResponse.result().equals(before.result())) {
            return comparisonResult(check, Outcome.SAME, standby, before, standbyResponse, Optional.empty());
        }
        CheckResponse after = runCheck(check, timeout, primary, Optional.empty());
        if (after.result().isEmpty()) {
            return failedResult(check, primary, standby, after);
        }
        if (after.result().equals(standbyResponse.result())) {
            return comparisonResult(check, Outcome.SAME, standby, after, standbyResponse, Optional.empty());
        }
        return after.result().equals(before.result())
                ? comparisonResult(check, Outcome.DIFFERENT, standby, after, standbyResponse, Optional.empty())
                : comparisonResult(
                        check,
                        Outcome.UNDECIDED,
                        standby,
                        after,
                        standbyResponse,
                        Optional.of("concurrent writes changed the result on every attempt"));
    }

    private static ConsistencyCheckResult comparisonResult(
            ConsistencyCheck check,
            Outcome outcome,
            CheckTarget standby,
            CheckResponse onPrimary,
            CheckResponse onStandby,
            Optional<String> detail) {
        return new ConsistencyCheckResult(
                check.name(), outcome, Optional.of(standby.node()), onPrimary.result(), onStandby.result(), detail);
    }

    private static ConsistencyCheckResult failedResult(
            ConsistencyCheck check, CheckTarget target, CheckTarget standby, CheckResponse response) {
        return new ConsistencyCheckResult(
                check.name(),
                Outcome.FAILED,
                Optional.of(standby.node()),
                Optional.empty(),
                Optional.empty(),
                response.failure().map(reason -> "on " + target.node() + ": " + reason));
    }

    private CheckResponse runCheck(
            ConsistencyCheck check, Duration timeout, CheckTarget checkTarget, Optional<Lsn> after) {
        try {
            return clientFactory
                    .clientFor(checkTarget.agent(), timeout.multipliedBy(2).plus(CONNECTION_MARGIN))
                    .check(new CheckRequest(cluster, checkTarget.node(), check, timeout, after));
        } catch (RestClientException e) {
            return CheckResponse.failed(CallFailures.describe(e));
        }
    }

    /** Stops retrying. In-flight calls run to completion. */
    @Override
    public void close() {
        closed.stop();
    }
}
