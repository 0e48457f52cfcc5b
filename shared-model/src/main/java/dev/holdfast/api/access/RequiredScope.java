package dev.holdfast.api.access;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Determines the scope that a request requires. The API proxy and every service apply this rule. */
public final class RequiredScope {

    private static final Set<String> READ_METHODS = Set.of("GET", "HEAD", "OPTIONS");

    /** Matches the whole path, so that a node or cluster with one of these names does not match. */
    private static final Pattern NODE_OPERATION_PATHS = Pattern.compile("/api/v1/nodes/[^/]+/(admin-state|heartbeat)");

    /** Fault injection for drills. A cache purge is a POST and requires the same scope. */
    private static final Pattern FAULT_PATH = Pattern.compile("/api/v1/clusters/[^/]+/fault");

    /** Setting an existing control or switch, as opposed to declaring one. */
    private static final Pattern SWITCH_PATHS =
            Pattern.compile("/api/v1/(routing-controls(/.*)?|safety-rules/[^/]+/master-switch)");

    /** Only Holdfast's own services may command agents. Operator requests go through failover-service. */
    private static final Set<String> AGENT_COMMAND_PATHS =
            Set.of("/api/v1/agent/commands", "/api/v1/agent/checks", "/api/v1/agent/reload");

    /** Host agents are likewise restricted to Holdfast's own services. */
    private static final String HOST_AGENT_PREFIX = "/api/v1/host/";

    private RequiredScope() {}

    /**
     * Returns the scope required for {@code method} on {@code path}; empty if the request is public.
     *
     * <p>Reads require READ. Commands (POST), node admin states and heartbeats, fault injection, routing controls and
     * master switches require OPERATE. Agent commands require SERVICE. All other changes require ADMIN.
     */
    public static Optional<Scope> of(String method, String path) {
        if (READ_METHODS.contains(method) && isPublic(path)) {
            return Optional.empty();
        }
        if (READ_METHODS.contains(method)) {
            return Optional.of(Scope.READ);
        }
        if (AGENT_COMMAND_PATHS.contains(path) || path.startsWith(HOST_AGENT_PREFIX)) {
            return Optional.of(Scope.SERVICE);
        }
        if (method.equals("POST")
                || (method.equals("PUT") && NODE_OPERATION_PATHS.matcher(path).matches())
                || FAULT_PATH.matcher(path).matches()
                || SWITCH_PATHS.matcher(path).matches()) {
            return Optional.of(Scope.OPERATE);
        }
        return Optional.of(Scope.ADMIN);
    }

    private static boolean isPublic(String path) {
        return path.equals("/actuator/health")
                || path.startsWith("/actuator/health/")
                || path.equals("/v3/api-docs")
                || path.startsWith("/v3/api-docs/");
    }
}
