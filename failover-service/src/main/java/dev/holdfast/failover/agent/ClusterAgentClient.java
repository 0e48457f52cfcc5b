package dev.holdfast.failover.agent;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.agent.AgentApi;
import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.ReloadRequest;
import dev.holdfast.api.agent.ReloadResponse;
import dev.holdfast.failover.promotion.model.NodeObservation.Freshness;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.platform.client.CallFailures;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClientException;

/** Sends the same request to all agents of a cluster in parallel. */
@Component
public final class ClusterAgentClient {

    private static final Logger log = LoggerFactory.getLogger(ClusterAgentClient.class);

    private static final Duration DIAGNOSIS_TIMEOUT = Duration.ofSeconds(3);

    private final AgentClientFactory clientFactory;
    private final LongSupplier nanoClock;

    public ClusterAgentClient(AgentClientFactory clientFactory, LongSupplier nanoClock) {
        this.clientFactory = clientFactory;
        this.nanoClock = nanoClock;
    }

    /**
     * The result of a status query.
     *
     * @param reports the reports of the agents that responded
     * @param errors the error for each other agent
     * @param requestedAt start of the query, in nanoseconds of the injected clock
     */
    public record StatusResponses(Map<NodeId, AgentReport> reports, Map<NodeId, String> errors, long requestedAt) {

        public StatusResponses {
            reports = Map.copyOf(reports);
            errors = Map.copyOf(errors);
        }
    }

    /** The response or the error of each agent after a configuration reload. */
    public record ReloadResponses(Map<NodeId, ReloadResponse> servers, Map<NodeId, String> errors) {}

    /** The response or the error of each agent. */
    private record Responses<T>(Map<NodeId, T> responses, Map<NodeId, String> errors) {}

    /** Queries all agents and waits at most {@code timeout}. An agent that hangs is reported as an error. */
    public StatusResponses queryStatus(NodeAddresses addresses, Duration timeout) {
        return queryStatus(addresses, timeout, clientFactory::clientFor);
    }

    /** Like {@link #queryStatus}, but also waits for an agent whose attempt to connect to its server must time out first. */
    public StatusResponses diagnose(NodeAddresses addresses) {
        return queryStatus(
                addresses,
                DIAGNOSIS_TIMEOUT,
                address -> clientFactory.clientFor(address, DIAGNOSIS_TIMEOUT.plusSeconds(1)));
    }

    private StatusResponses queryStatus(
            NodeAddresses addresses, Duration timeout, Function<AgentAddress, AgentApi> clients) {
        long requestedAt = nanoClock.getAsLong();
        Responses<AgentReport> results = callAll(addresses, timeout, clients, (node, agent) -> {
            AgentReport report = agent.state(Optional.empty(), Optional.empty(), Optional.empty());
            if (!report.node().equals(node)) {
                throw new RestClientException("the agent at this address belongs to node " + report.node());
            }
            return report;
        });
        return new StatusResponses(results.responses(), results.errors(), requestedAt);
    }

    /** Reloads the configuration files of every server, and waits as {@link #queryStatus} does. */
    public ReloadResponses reload(ClusterId cluster, NodeAddresses addresses, Duration timeout) {
        Responses<ReloadResponse> results = callAll(
                addresses,
                timeout,
                address -> clientFactory.clientFor(address, timeout),
                (node, agent) -> agent.reload(new ReloadRequest(cluster, node)));
        return new ReloadResponses(results.responses(), results.errors());
    }

    private <T> Responses<T> callAll(
            NodeAddresses addresses,
            Duration timeout,
            Function<AgentAddress, AgentApi> clients,
            BiFunction<NodeId, AgentApi, T> request) {
        Map<NodeId, T> responses = new ConcurrentHashMap<>();
        Map<NodeId, String> errors = new ConcurrentHashMap<>();
        CountDownLatch pending = new CountDownLatch(addresses.agents().size());
        addresses
                .agents()
                .forEach((node, address) -> Thread.ofVirtual()
                        .name("agent-query-" + node)
                        .start(() -> {
                            try {
                                responses.put(node, request.apply(node, clients.apply(address)));
                            } catch (RestClientException e) {
                                errors.put(node, CallFailures.describe(e));
                            } finally {
                                pending.countDown();
                            }
                        }));
        await(pending, timeout);
        Map<NodeId, T> received = Map.copyOf(responses);
        Map<NodeId, String> failures = new HashMap<>();
        String timedOut = "no response within " + timeout.toMillis() + " ms";
        for (NodeId node : addresses.agents().keySet()) {
            if (!received.containsKey(node)) {
                failures.put(node, errors.getOrDefault(node, timedOut));
            }
        }
        return new Responses<>(received, failures);
    }

    private static void await(CountDownLatch latch, Duration timeout) {
        try {
            boolean completed = latch.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
            log.debug("{}", completed ? "All agent requests completed" : "Some agent requests timed out");
        } catch (InterruptedException e) {
            // The caller returns the responses received so far.
            Thread.currentThread().interrupt();
        }
    }

    /** Converts reports that have just been received to the type that the decider uses. */
    public Map<NodeId, dev.holdfast.failover.promotion.model.NodeObservation> toDecisionReports(
            Map<NodeId, AgentReport> reports) {
        return toDecisionReports(new StatusResponses(reports, Map.of(), nanoClock.getAsLong()));
    }

    /** Returns the time since the query was sent. */
    public Duration ageOf(StatusResponses responses) {
        return Duration.ofNanos(nanoClock.getAsLong() - responses.requestedAt());
    }

    /** Converts the responses to the report type that the decider uses. */
    public Map<NodeId, dev.holdfast.failover.promotion.model.NodeObservation> toDecisionReports(
            StatusResponses responses) {
        Freshness freshness = new Freshness(ageOf(responses), false);
        Map<NodeId, dev.holdfast.failover.promotion.model.NodeObservation> reports = new HashMap<>();
        responses.reports().forEach((node, report) -> reports.put(node, AgentApiMapper.toReport(report, freshness)));
        return reports;
    }
}
