package dev.holdfast.api.access;

import dev.holdfast.model.postgres.Digest;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The permissions of a token. READ, OPERATE and ADMIN are for people, and each includes the preceding ones. Every other
 * scope lists the only requests that it allows. See ADR 44.
 */
public enum Scope {
    /** Reading all resources, with their secrets masked. */
    READ,
    /** Commands that do not change the declared topology: drain, maintenance, restart, probe. */
    OPERATE,
    /** Declaring and deleting regions, clusters and nodes; overriding safety rules; reading server logs. */
    ADMIN,
    /** Heartbeats of nodes that have a {@code HEARTBEAT} check. */
    HEARTBEAT("PUT /api/v1/nodes/*/heartbeat"),
    /** Scraping metrics. */
    METRICS("GET /actuator/prometheus"),
    /** Calls between control services, which can act on behalf of users. */
    SERVICE(
            "GET /api/v1/nodes/*",
            "PUT /api/v1/nodes/*/admin-state",
            "POST /api/v1/nodes/*/probe",
            "GET /api/v1/clusters/*/replication",
            "POST /api/v1/clusters/*/switchover",
            // The steps of DR plans.
            "GET /api/v1/regions/*/health",
            "PUT /api/v1/routing-controls/*",
            "PUT /api/v1/routing-controls/*/*",
            "POST /api/v1/regions/*/evacuations",
            "GET /api/v1/evacuations/*",
            "POST /api/v1/evacuations/*/abort",
            "POST /api/v1/evacuations/*/failback",
            "GET /api/v1/applications/*/regions/*/scale",
            "PUT /api/v1/applications/*/regions/*/scale"),
    /** Calls from a gateway to the control services. */
    GATEWAY("GET /api/v1/routing-feed", "GET /api/v1/accepted-tokens", "POST /api/v1/nodes/*/hints"),
    /** Calls from a PostgreSQL agent: the switchover before a primary shuts down, and the report of its zone. */
    AGENT(
            "GET /api/v1/clusters/*/primary",
            "POST /api/v1/clusters/*/switchover",
            "PUT /api/v1/clusters/*/nodes/*/zone"),
    /** Calls from the control services to a gateway. */
    GATEWAY_STATS(
            "GET /api/v1/gateway/nodes/*",
            "GET /api/v1/gateway/clusters/*/nodes",
            "GET /api/v1/gateway/traffic",
            "GET /api/v1/gateway/outcomes"),
    /** Calls from failover-service to a PostgreSQL agent. */
    NODE_CONTROL(
            "GET /api/v1/agent/state",
            "GET /api/v1/agent/updates",
            "POST /api/v1/agent/commands",
            "POST /api/v1/agent/checks",
            "POST /api/v1/agent/reload",
            "POST /api/v1/agent/log",
            "GET /api/v1/agent/clock",
            "PUT /api/v1/agent/clock",
            "PUT /api/v1/agent/archive",
            "DELETE /api/v1/agent/archive",
            "GET /api/v1/agent/commit-horizon",
            "POST /api/v1/agent/catalog",
            "POST /api/v1/agent/listing",
            "GET /api/v1/agent/jobs",
            "GET /api/v1/agent/jobs/*/preview",
            "PUT /api/v1/agent/jobs/*",
            "DELETE /api/v1/agent/jobs/*"),
    /** Calls from region-service to a host agent. */
    HOST_CONTROL(
            "GET /api/v1/host/instances",
            "PUT /api/v1/host/instances/*",
            "DELETE /api/v1/host/instances/*",
            "POST /api/v1/host/instances/*/restart",
            "GET /api/v1/host/instances/*/output");

    private static final int SHA256_BYTES = 32;

    @SuppressWarnings("ImmutableEnumChecker") // An unmodifiable list of immutable patterns.
    private final List<Pattern> requests;

    /** Each request is a method and a path in which {@code *} matches one segment. */
    Scope(String... requests) {
        this.requests = Arrays.stream(requests)
                .map(request -> Pattern.compile(request.replace("*", "[^/]+")))
                .toList();
    }

    /** Returns the name that settings and messages use, such as {@code node-control}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the name of the scope as a Spring Security authority. */
    public String authority() {
        return "SCOPE_" + id();
    }

    /** Returns whether this scope grants everything that {@code other} grants. */
    public boolean includes(Scope other) {
        return this == other || (compareTo(ADMIN) <= 0 && compareTo(other) > 0);
    }

    /**
     * Derives the token that a control service presents to the processes that this scope addresses: the SHA-256 of
     * {@code ID:SERVICE_TOKEN} as 64 hexadecimal digits. A recipient cannot recover the service token from it, or
     * derive another scope's token.
     */
    public String deriveToken(String serviceToken) {
        return Digest.of(id() + ":" + serviceToken, SHA256_BYTES);
    }

    /** Derives the token for one cluster or host: the SHA-256 of {@code ID/OWNER:SERVICE_TOKEN}. */
    public String deriveToken(String owner, String serviceToken) {
        return Digest.of(id() + "/" + owner + ":" + serviceToken, SHA256_BYTES);
    }

    boolean matchesRequest(String method, String path) {
        String request = method + " " + path;
        return requests.stream().anyMatch(pattern -> pattern.matcher(request).matches());
    }
}
