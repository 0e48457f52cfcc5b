package dev.holdfast.api;

import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.id.NodeId;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.annotation.PostExchange;

/** The observer API for other services. Each health-service replica responds for itself. */
@HttpExchange("/api/v1")
public interface NodeProbeApi {

    /** Checks the node immediately and returns the result, which also counts as a regular check. */
    @PostExchange("/nodes/{id}/probe")
    ProbeResult probe(@PathVariable NodeId id);
}
