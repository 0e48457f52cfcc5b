package dev.holdfast.api.upgrade;

import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.annotation.PostExchange;

/** The API through which failover-service runs a major upgrade on the primaries of two clusters. See ADR 72. */
@HttpExchange("/api/v1/agent/upgrade")
public interface UpgradeAgentApi {

    /**
     * Reads what the preflight check needs, and changes nothing.
     *
     * @throws org.springframework.web.client.RestClientResponseException with {@code cluster-not-ready} if the node is
     *     not a running primary
     */
    @PostExchange("/inventory")
    ServerInventory inspect(@RequestBody InventoryRequest request);

    /**
     * Starts the task unless an equal request is running, waits up to a second for it, and returns its status. A result
     * is returned once; the same request then starts the task again. A new task interrupts the running one.
     */
    @PostExchange("/tasks")
    UpgradeTaskStatus run(@RequestBody UpgradeTaskRequest request);
}
