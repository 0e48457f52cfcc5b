package dev.holdfast.api.problem;

import java.util.Locale;

/** The built-in problem types. Clients depend on them, so codes are only ever added. */
public enum ProblemCode implements ProblemType {
    MALFORMED_REQUEST(400, "The request is malformed"),
    MALFORMED_DOCUMENT(400, "The document cannot be parsed"),
    UNKNOWN_FIELD(400, "The document has an unknown field"),
    INVALID_VALUE(400, "A value has an invalid format"),
    UNAUTHENTICATED(401, "A valid bearer token is required"),
    FORBIDDEN(403, "The token lacks the required scope"),
    NOT_FOUND(404, "No resource exists at this path"),
    REGION_NOT_FOUND(404, "No such region"),
    CLUSTER_NOT_FOUND(404, "No such cluster"),
    NODE_NOT_FOUND(404, "No such node"),
    OPERATION_NOT_FOUND(404, "No such operation"),
    FAILOVER_NOT_FOUND(404, "No such failover"),
    SAFETY_RULE_NOT_FOUND(404, "No such safety rule"),
    HOST_NOT_FOUND(404, "No such host"),
    APPLICATION_NOT_FOUND(404, "No such application"),
    DEPLOYMENT_NOT_FOUND(404, "No such deployment"),
    EVACUATION_NOT_FOUND(404, "No such evacuation"),
    NO_PRIMARY(404, "The cluster has no primary"),
    NO_ROUTE(404, "No cluster serves this host and path"),
    METHOD_NOT_ALLOWED(405, "The method is not allowed for this path"),
    NOT_ACCEPTABLE(406, "None of the accepted media types can be produced"),
    REQUEST_TIMEOUT(408, "The request did not arrive in time"),
    REGION_IN_USE(409, "The region still has nodes"),
    ZONE_IN_USE(409, "The zone still has nodes"),
    ROUTE_TAKEN(409, "Another cluster already uses this route"),
    LISTENER_TAKEN(409, "Another cluster already uses this listener port"),
    PUBLISHED_NAME_TAKEN(409, "Another cluster is published under this name"),
    NODE_IN_OTHER_CLUSTER(409, "The node belongs to another cluster"),
    OPERATION_IN_PROGRESS(409, "Another operation is in progress on this cluster"),
    OPERATION_NOT_WAITING(409, "The operation's state does not allow this action"),
    HOST_IN_USE(409, "The host still runs instances"),
    INSUFFICIENT_CAPACITY(409, "The hosts have insufficient capacity"),
    INVALID_DEPLOYMENT_STATE(409, "The deployment's state does not allow this action"),
    EVACUATION_IN_PROGRESS(409, "Another evacuation is in progress"),
    INVALID_EVACUATION_STATE(409, "The evacuation's phase does not allow this action"),
    LAST_REGION(409, "At least one region must remain on"),
    SAFETY_RULE_VIOLATED(409, "The change violates a safety rule"),
    REFERENCED_BY_SAFETY_RULE(409, "A safety rule references one of the resource's routing controls"),
    LAST_HEALTHY_NODE(409, "No other node of the cluster could take the traffic"),
    LAST_ROUTE(409, "Clients could no longer reach the cluster"),
    CONFIRMATION_REQUIRED(409, "The request is destructive and must be confirmed"),
    CLUSTER_NOT_READY(409, "The cluster is not ready for this action"),
    FAILOVER_REJECTED(409, "The state of the primary and its standbys does not allow this action"),
    STALE_COMMAND(409, "A command with a higher fencing token has been accepted"),
    NODE_IS_PRIMARY(409, "The node is its cluster's primary"),
    WRONG_KIND_OF_CLUSTER(409, "The cluster type does not support this action"),
    WRONG_NODE(409, "The command is for another node"),
    REPOSITORY_UNAVAILABLE(409, "The backup repository cannot be read"),
    WRONG_HOST(409, "The request is for another host"),
    COMMAND_IN_PROGRESS(409, "Another command is in progress"),
    INSTANCE_SPEC_CONFLICT(409, "The instance already has a different spec"),
    STALE_VERSION(412, "The resource has changed since the version in If-Match"),
    ALREADY_EXISTS(412, "The resource already exists"),
    DOCUMENT_TOO_LARGE(413, "The request body is too large"),
    UNSUPPORTED_MEDIA_TYPE(415, "The media type of the request body is not supported"),
    VALIDATION_FAILED(422, "The document failed validation"),
    IDEMPOTENCY_KEY_REUSED(422, "The idempotency key was used for another request"),
    TOO_MANY_REQUESTS(429, "Too many requests"),
    INTERNAL_ERROR(500, "An unexpected error occurred and has been logged"),
    BAD_GATEWAY(502, "No node responded"),
    STORE_UNAVAILABLE(503, "The cluster-state store is unreachable"),
    SERVICE_UNAVAILABLE(503, "A required service is unavailable"),
    COMMAND_NOT_PERSISTED(503, "The command could not be persisted and was not executed"),
    NO_NODE_AVAILABLE(503, "The cluster has no node that could take the request"),
    CLUSTER_OVERLOADED(503, "The cluster has reached its concurrency limit"),
    GATEWAY_TIMEOUT(504, "No node responded in time");

    private final int status;
    private final String title;
    private final String code;

    ProblemCode(int status, String title) {
        this.status = status;
        this.title = title;
        this.code = name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    @Override
    public int status() {
        return status;
    }

    @Override
    public String title() {
        return title;
    }

    @Override
    public String code() {
        return code;
    }
}
