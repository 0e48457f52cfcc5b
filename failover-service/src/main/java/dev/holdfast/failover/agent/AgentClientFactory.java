package dev.holdfast.failover.agent;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.agent.AgentApi;
import java.time.Duration;
import java.util.Optional;

/** Creates API clients for agents. */
@FunctionalInterface
public interface AgentClientFactory {

    /** Returns a client whose calls have the default timeout and throw {@code RestClientException} on failure. */
    AgentApi clientFor(AgentAddress address);

    /** Returns a client for calls that may take up to {@code timeout}. */
    default AgentApi clientFor(AgentAddress address, Duration timeout) {
        return clientFor(address);
    }

    /** Returns the agent's report stream, or empty if agents can only be polled. */
    default Optional<ReportStream> streamFor(AgentAddress address) {
        return Optional.empty();
    }
}
