package dev.holdfast.api.gateway;

import dev.holdfast.model.id.ClusterId;
import java.util.List;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;

/** The cluster traffic API that each gateway serves on its control port. */
@HttpExchange("/api/v1/gateway/clusters")
public interface GatewayTrafficApi {

    /** Returns one entry for each node in the gateway's routing table; empty for an unknown cluster. */
    @GetExchange("/{id}/nodes")
    List<NodeTrafficView> nodes(@PathVariable ClusterId id);
}
