package dev.holdfast.failover.agent;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.agent.AgentApi;
import dev.holdfast.api.agent.AgentCommand;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.CommandOutcome;
import dev.holdfast.api.agent.CommandResponse;
import dev.holdfast.failover.driver.ClusterDriver.CompletionListener;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.platform.client.CallFailures;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.client.RestClientException;

/**
 * Sends the commands of one cluster to its agents, each on its own thread. An in-flight command is not sent twice. A
 * finished command is sent again on request, which is safe because commands are idempotent.
 */
public final class AgentCommandDispatcher {

    private static final Logger log = LoggerFactory.getLogger(AgentCommandDispatcher.class);

    private final ClusterId cluster;
    private final AgentClientFactory clientFactory;
    private final AgentStatusPoller statusPoller;
    private final Executor executor;
    private final LongSupplier nanoClock;
    private final Set<NodeCommand> inFlight = ConcurrentHashMap.newKeySet();
    private final Map<NodeId, String> lastErrors = new ConcurrentHashMap<>();

    public AgentCommandDispatcher(
            ClusterId cluster,
            AgentClientFactory clientFactory,
            AgentStatusPoller statusPoller,
            Executor executor,
            LongSupplier nanoClock) {
        this.cluster = cluster;
        this.clientFactory = clientFactory;
        this.statusPoller = statusPoller;
        this.executor = executor;
        this.nanoClock = nanoClock;
    }

    /** Sends the command asynchronously and passes the report in the response to the poller. Ignores unknown nodes. */
    public void dispatch(NodeCommand command, NodeAddresses addresses, CompletionListener listener) {
        Optional<AgentAddress> address = addresses.agentOf(command.node());
        Optional<CommandAction> action = AgentApiMapper.toAction(command, addresses::postgresOf);
        if (address.isEmpty() || action.isEmpty() || !inFlight.add(command)) {
            return;
        }
        executor.execute(() -> {
            try {
                send(command, action.get(), clientFactory.clientFor(address.get()), listener);
            } finally {
                inFlight.remove(command);
            }
        });
    }

    private void send(NodeCommand command, CommandAction action, AgentApi agent, CompletionListener listener) {
        NodeId node = command.node();
        long requestedAt = nanoClock.getAsLong();
        try {
            CommandResponse response = agent.execute(new AgentCommand(cluster, node, command.fencingToken(), action));
            if (response.outcome() == CommandOutcome.DONE) {
                if (lastErrors.remove(node) != null) {
                    log.info(
                            "Command succeeded on node {} of cluster {} after an earlier failure: {}",
                            node,
                            cluster,
                            response.detail());
                }
                listener.onCompleted(true, response.detail());
            } else if (response.outcome() == CommandOutcome.FAILED) {
                logFailure(command, response.detail());
                listener.onCompleted(false, response.detail());
            }
            response.report().ifPresent(report -> statusPoller.recordReport(report, requestedAt));
        } catch (RestClientException e) {
            logFailure(command, CallFailures.describe(e));
        }
    }

    private void logFailure(NodeCommand command, String detail) {
        String message = command.getClass().getSimpleName() + ": " + detail;
        if (!message.equals(lastErrors.put(command.node(), message))) {
            log.warn(
                    "Command failed on node {} of cluster {} (step {}, epoch {}): {}",
                    command.node(),
                    cluster,
                    command.fencingToken().step(),
                    command.fencingToken().epoch(),
                    message);
        }
    }
}
