package dev.holdfast.failover.consistency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.agent.AgentApi;
import dev.holdfast.api.agent.AgentCommand;
import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.CheckRequest;
import dev.holdfast.api.agent.CheckResponse;
import dev.holdfast.api.agent.CommandResponse;
import dev.holdfast.api.agent.LogResponse;
import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.api.agent.ReloadRequest;
import dev.holdfast.api.agent.ReloadResponse;
import dev.holdfast.api.report.ConsistencyCheckResult;
import dev.holdfast.api.report.ConsistencyCheckResult.Outcome;
import dev.holdfast.failover.consistency.ConsistencyChecker.CheckTarget;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.policy.ConsistencyCheck;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.postgres.Lsn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.web.client.ResourceAccessException;

class ConsistencyCheckerTest {

    private static final CheckTarget PRIMARY = target("db-2", "primary");
    private static final CheckTarget STANDBY = target("db-3", "standby");
    private static final FailoverPolicy.Verification DECLARED = new FailoverPolicy.Verification(
            List.of(new ConsistencyCheck("total", "shop", "SELECT sum(total) FROM orders")), Duration.ofSeconds(1));

    private final AtomicInteger completions = new AtomicInteger();

    /** Returns the results in sequence and then repeats the last. An empty string simulates an unreachable agent. */
    private static final class ScriptedAgent implements AgentApi {

        private final List<String> results;
        private final List<CheckRequest> requests = new ArrayList<>();

        ScriptedAgent(String... results) {
            this.results = List.of(results);
        }

        @Override
        public AgentReport checkUpstream(int timeoutMillis) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CheckResponse check(CheckRequest request) {
            requests.add(request);
            String result = results.get(Math.min(requests.size(), results.size()) - 1);
            if (result.isEmpty()) {
                throw new ResourceAccessException("agent is unreachable");
            }
            return CheckResponse.of(result, Optional.of(new Lsn(requests.size())));
        }

        @Override
        public AgentReport state(Optional<Long> epoch, Optional<PostgresState> known, Optional<Integer> holdMillis) {
            throw new AssertionError("unexpected status request");
        }

        @Override
        public CommandResponse execute(AgentCommand command) {
            throw new AssertionError("unexpected command");
        }

        @Override
        public LogResponse log(int lines) {
            throw new AssertionError("unexpected log request");
        }

        @Override
        public ReloadResponse reload(ReloadRequest request) {
            throw new AssertionError("unexpected reload");
        }
    }

    private ConsistencyCheckResult compare(ScriptedAgent primary, ScriptedAgent standby) {
        ConsistencyChecker checker = new ConsistencyChecker(
                new ClusterId("db"),
                address -> address.equals(PRIMARY.agent()) ? primary : standby,
                Runnable::run,
                Duration.ZERO,
                completions::incrementAndGet);
        assertThat(checker.hasStartedInEpoch(7)).isFalse();
        checker.start(7, DECLARED, PRIMARY, STANDBY);
        assertThat(checker.hasStartedInEpoch(7)).isTrue();
        assertThat(checker.results(8)).isEmpty();
        assertThat(completions).hasValue(1);
        return checker.results(7).orElseThrow().getFirst();
    }

    @Test
    void queriesStandbyAfterItReachesPrimaryLsn() {
        ScriptedAgent standby = new ScriptedAgent("10");

        ConsistencyCheckResult result = compare(new ScriptedAgent("10"), standby);

        assertThat(result)
                .isEqualTo(new ConsistencyCheckResult(
                        "total",
                        Outcome.SAME,
                        Optional.of(STANDBY.node()),
                        Optional.of("10"),
                        Optional.of("10"),
                        Optional.empty()));
        assertThat(standby.requests).extracting(CheckRequest::after).containsExactly(Optional.of(new Lsn(1)));
    }

    @Test
    void reportsPersistentDifferenceWithBothResults() {
        ScriptedAgent standby = new ScriptedAgent("9");

        ConsistencyCheckResult result = compare(new ScriptedAgent("10"), standby);

        assertThat(result.outcome()).isEqualTo(Outcome.DIFFERENT);
        assertThat(result.onPrimary()).contains("10");
        assertThat(result.onStandby()).contains("9");
        assertThat(result.needsAttention()).isTrue();
        assertThat(standby.requests).hasSize(3);
    }

    @Test
    void ignoresTransientDifference() {
        assertThat(compare(new ScriptedAgent("10"), new ScriptedAgent("11", "10"))
                        .outcome())
                .isEqualTo(Outcome.SAME);
    }

    @Test
    void acceptsMatchWithSecondPrimaryResult() {
        ScriptedAgent standby = new ScriptedAgent("11");

        assertThat(compare(new ScriptedAgent("10", "11"), standby).outcome()).isEqualTo(Outcome.SAME);
        assertThat(standby.requests).hasSize(1);
    }

    @Test
    void isUndecidedWhenWritesKeepChangingResult() {
        ConsistencyCheckResult result =
                compare(new ScriptedAgent("1", "2", "3", "4", "5", "6"), new ScriptedAgent("0"));

        assertThat(result.outcome()).isEqualTo(Outcome.UNDECIDED);
        assertThat(result.needsAttention()).isFalse();
    }

    @Test
    void failsAndNamesUnreachableNode() {
        ConsistencyCheckResult result = compare(new ScriptedAgent("10"), new ScriptedAgent(""));

        assertThat(result.outcome()).isEqualTo(Outcome.FAILED);
        assertThat(result.detail())
                .hasValueSatisfying(detail -> assertThat(detail).startsWith("on db-3: "));
    }

    private static CheckTarget target(String id, String host) {
        NodeId node = new NodeId(id);
        return new CheckTarget(node, new AgentAddress.OfNode(new ClusterId("db"), node, new Endpoint(host, 8008)));
    }
}
