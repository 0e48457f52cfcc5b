package dev.holdfast.gateway.tcp;

import dev.holdfast.api.agent.AgentAddress;
import java.util.function.Consumer;

/** Queries an agent for the replication lag of its standby. */
interface LagProbe {

    /**
     * Sends one probe. Does not block.
     *
     * @param maximumLag in bytes of WAL
     * @param withinLag called within the probe timeout with whether the node is a standby within the lag limit; false
     *     if the agent does not respond
     */
    void probe(AgentAddress agent, long maximumLag, Consumer<Boolean> withinLag);
}
