package dev.holdfast.api;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.annotation.PutExchange;

/** The part of the topology API that other services use; served by region-service. */
@HttpExchange("/api/v1/nodes")
public interface NodesApi {

    /** The part of the response that callers use. */
    record UpdatedNode(Revision version) {}

    /**
     * Sets the admin state. Setting the current state again succeeds and has no effect.
     *
     * @param force allows taking the cluster's last serving node out of service
     */
    @PutExchange("/{id}/admin-state")
    UpdatedNode setAdminState(
            @PathVariable NodeId id, @RequestParam boolean force, @RequestBody AdminStateRequest request);
}
