package dev.holdfast.gateway.tcp;

import dev.holdfast.api.agent.AgentAddress;
import java.util.function.Consumer;

/** Queries an agent for whether its primary accepts clients. */
interface PrimaryProbe {

    enum Result {
        READY,
        NOT_READY,
        /** The agent is unreachable or sent an unexpected response. The server can keep running without its agent. */
        UNKNOWN
    }

    /**
     * Sends one probe. Does not block.
     *
     * @param callback called exactly once, within the probe timeout
     */
    void probe(AgentAddress agent, Consumer<Result> callback);

    /** Sends one long-polling probe. A result other than {@code READY} may be delayed almost until the timeout. */
    void awaitReady(AgentAddress agent, Consumer<Result> callback);
}
