package dev.holdfast.api.agent;

import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.annotation.PutExchange;

/** The API through which failover-service gives agents the declared objects. Requests contain passwords. */
@HttpExchange("/api/v1/agent")
public interface ObjectsApi {

    /** Compares the server with the declaration and corrects it. Idempotent, and continues if the caller gives up. */
    @PutExchange("/objects")
    ObjectsResponse apply(@RequestBody ObjectsRequest request);
}
