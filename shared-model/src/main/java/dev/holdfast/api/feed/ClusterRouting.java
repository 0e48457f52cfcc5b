package dev.holdfast.api.feed;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;

/** How gateways carry the traffic of a cluster: as HTTP requests, or as TCP connections to PostgreSQL. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
    @JsonSubTypes.Type(value = HttpRouting.class, name = "HTTP"),
    @JsonSubTypes.Type(value = PostgresRouting.class, name = "POSTGRESQL")
})
public sealed interface ClusterRouting permits HttpRouting, PostgresRouting {}
