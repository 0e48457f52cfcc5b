package dev.holdfast.api.gateway;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import java.util.List;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;

/** What each gateway reports about its own traffic, on its control port. */
@HttpExchange("/api/v1/gateway")
public interface GatewayApi {

    /** Returns the state of the node on this gateway. Also succeeds for unknown nodes. */
    @GetExchange("/nodes/{id}")
    GatewayNodeView node(@PathVariable NodeId id);

    /** Returns one entry for each node in the gateway's routing table; empty for an unknown cluster. */
    @GetExchange("/clusters/{id}/nodes")
    List<NodeTrafficView> nodes(@PathVariable ClusterId id);

    /** Returns the traffic by cluster and region. */
    @GetExchange("/traffic")
    GatewayTrafficView traffic();

    /**
     * Returns the outcomes of client requests.
     *
     * @param seconds how far back to go, up to {@link RequestOutcomesView#RETENTION}
     */
    @GetExchange("/outcomes")
    RequestOutcomesView outcomes(@RequestParam int seconds);
}
