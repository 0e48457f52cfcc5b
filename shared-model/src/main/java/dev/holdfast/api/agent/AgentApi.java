package dev.holdfast.api.agent;

import java.util.Optional;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.annotation.PostExchange;

/** The API that each node agent serves to failover-service. */
@HttpExchange("/api/v1/agent")
public interface AgentApi {

    /**
     * Returns the state of the node, optionally as a long poll.
     *
     * @param epoch the cluster's epoch as known to the caller; empty if unknown. In a request from a service, it shows
     *     that the control plane is reachable and, if it equals the agent's epoch, confirms the node's role
     * @param knownState the last state that the caller received; the agent responds as soon as the state differs
     * @param holdMillis the maximum time to wait for a state change, in milliseconds; the agent waits at most half of
     *     its isolation timeout
     */
    @GetExchange("/state")
    AgentReport state(
            @RequestParam Optional<Long> epoch,
            @RequestParam Optional<PostgresState> knownState,
            @RequestParam Optional<Integer> holdMillis);

    /**
     * Makes a standby check that the machine of its upstream responds, and end its WAL stream if it does not. Agents of
     * version 0.1 respond with status 404.
     *
     * @param timeoutMillis how long the machine may take to accept or refuse a connection, in milliseconds
     * @return the state of the node after the check
     */
    @PostExchange("/upstream-check")
    AgentReport checkUpstream(@RequestParam int timeoutMillis);

    /** Sends a command and waits briefly for it to complete. Repeat the call while the outcome is IN_PROGRESS. */
    @PostExchange("/commands")
    CommandResponse execute(@RequestBody AgentCommand command);

    /** Runs a consistency check and responds when it completes or fails, which takes up to twice its timeout. */
    @PostExchange("/checks")
    CheckResponse check(@RequestBody CheckRequest request);

    /** Reloads the server's configuration files and returns the result. */
    @PostExchange("/reload")
    ReloadResponse reload(@RequestBody ReloadRequest request);

    /**
     * Returns the end of the server's log, whether or not the server runs. This is a POST, which people cannot send to
     * an agent. Agents of version 0.1 respond with status 404.
     *
     * @param lines from 1 to {@link LogResponse#MAX_LINES}
     */
    @PostExchange("/log")
    LogResponse log(@RequestParam int lines);
}
