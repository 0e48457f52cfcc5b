package dev.holdfast.api.replication;

import dev.holdfast.model.id.ClusterId;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;

/** The replication status API; served by failover-service. */
@HttpExchange("/api/v1/clusters")
public interface ReplicationApi {

    /** Queries the agents of a PostgreSQL cluster for its replication status. */
    @GetExchange("/{id}/replication")
    ReplicationView replication(@PathVariable ClusterId id);
}
