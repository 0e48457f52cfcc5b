package dev.holdfast.platform.client;

import dev.holdfast.api.agent.AgentAddress;

/**
 * Selects the agents that may still accept only the token that all agents shared in version 0.1.0. No other address
 * receives that token. See ADR 79.
 */
@FunctionalInterface
public interface SharedTokenAgents {

    SharedTokenAgents NONE = _ -> false;

    /** Is called only after the agent has rejected its own token, and may block. */
    boolean contains(AgentAddress agent);
}
