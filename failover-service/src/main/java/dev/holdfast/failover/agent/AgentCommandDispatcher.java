package dev.holdfast.failover.agent;

import dev.holdfast.api.agent.AgentApi;
import dev.holdfast.api.agent.AgentCommand;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.CommandOutcome;
import dev.holdfast.api.agent.CommandResponse;
import dev.holdfast.client.CallFailures;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import java.util.Map;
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

    /**
     * Creates a dispatcher.
     *
     * @param statusPoller receives the node report from each command response
     */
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

    /** Receives the result of a command once the agent has reported success or failure. */
    @FunctionalInterface
    public interface CompletionListener {
        void onCompleted(boolean succeeded, String detail);
    }

    /** Sends the command asynchronously. Ignores a command for a node that is no longer declared. */
    public void dispatch(NodeCommand nodeCommand, NodeAddresses addresses, CompletionListener listener) {
        addresses
                .agentOf(nodeCommand.node())
                .ifPresent(address -> AgentApiMapper.toAction(nodeCommand, addresses::postgresOf)
                        .filter(action -> inFlight.add(nodeCommand))
                        .ifPresent(action -> executor.execute(() -> {
                            try {
                                send(nodeCommand, action, clientFactory.clientFor(address), listener);
                            } finally {
                                inFlight.remove(nodeCommand);
                            }
                        })));
    }

    private void send(NodeCommand nodeCommand, CommandAction action, AgentApi agent, CompletionListener listener) {
        NodeId node = nodeCommand.node();
        long requestedAt = nanoClock.getAsLong();
        try {
            CommandResponse response =
                    agent.execute(new AgentCommand(cluster, node, nodeCommand.fencingToken(), action));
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
                logFailure(nodeCommand, response.detail());
                listener.onCompleted(false, response.detail());
            }
            response.report().ifPresent(report -> statusPoller.recordReport(report, requestedAt));
        } catch (RestClientException e) {
            logFailure(nodeCommand, CallFailures.describe(e));
        }
    }

    private void logFailure(NodeCommand nodeCommand, String detail) {
        String message = nodeCommand.getClass().getSimpleName() + ": " + detail;
        if (!message.equals(lastErrors.put(nodeCommand.node(), message))) {
            log.warn(
                    "Command failed on node {} of cluster {} (step {}, epoch {}): {}",
                    nodeCommand.node(),
                    cluster,
                    nodeCommand.fencingToken().step(),
                    nodeCommand.fencingToken().epoch(),
                    message);
        }
    }
}
