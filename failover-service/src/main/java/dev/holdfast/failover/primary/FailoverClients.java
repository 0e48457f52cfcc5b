package dev.holdfast.failover.primary;

import dev.holdfast.failover.agent.AgentClientFactory;
import dev.holdfast.failover.client.HookClientFactory;
import java.util.concurrent.Executor;
import org.springframework.stereotype.Component;

/**
 * The clients for outgoing calls.
 *
 * @param web calls hooks and webhooks
 * @param executor runs each agent command and each hook call
 */
@Component
public record FailoverClients(AgentClientFactory agents, HookClientFactory web, Executor executor) {}
