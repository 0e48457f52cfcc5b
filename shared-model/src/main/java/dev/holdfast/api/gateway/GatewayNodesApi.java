package dev.holdfast.api.gateway;

import dev.holdfast.model.id.NodeId;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;

/** The node status API that each gateway serves on its control port. */
@HttpExchange("/api/v1/gateway")
public interface GatewayNodesApi {

    /** Returns the state of the node on this gateway. Also succeeds for unknown nodes. */
    @GetExchange("/nodes/{id}")
    GatewayNodeView node(@PathVariable NodeId id);
}
