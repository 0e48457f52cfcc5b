package dev.holdfast.api.replication;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.annotation.PostExchange;

/** The part of the failover API that other services use; served by failover-service. */
@HttpExchange("/api/v1/clusters")
public interface PrimariesApi {

    /** Starts a switchover to {@code target}. A rejection is returned as a client error. */
    @PostExchange("/{id}/switchover")
    PrimaryView switchover(@PathVariable ClusterId id, @RequestBody SwitchoverCommand command);

    /** The target of a switchover and the reason for it. */
    record SwitchoverCommand(NodeId target, String reason) {}
}
