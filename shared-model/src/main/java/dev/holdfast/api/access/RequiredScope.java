package dev.holdfast.api.access;

import dev.holdfast.api.ControlPlaneSnapshots;
import dev.holdfast.api.feed.RoutingUpdate;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.springframework.web.util.UriUtils;

/** Determines the scope that a request requires. The API proxy and every service apply this rule. */
public final class RequiredScope {

    private static final Set<String> READ_METHODS = Set.of("GET", "HEAD", "OPTIONS");

    /** Matches the whole path, so that a node or cluster with one of these names does not match. */
    private static final Pattern NODE_OPERATION_PATHS = Pattern.compile("/api/v1/nodes/[^/]+/(admin-state|heartbeat)");

    /** Setting an existing control or switch, as opposed to declaring one. */
    private static final Pattern SWITCH_PATHS =
            Pattern.compile("/api/v1/(routing-controls(/.*)?|safety-rules/[^/]+/master-switch)");

    /** Commands that replace the data that clients see, or grant access. */
    private static final Pattern ADMIN_COMMAND_PATHS =
            Pattern.compile("/api/v1/(restores|tokens|clusters/[^/]+/upgrades)(/.*)?", Pattern.DOTALL);

    /** A server log contains SQL statements and data. */
    private static final Pattern SERVER_LOG_PATH = Pattern.compile("/api/v1/nodes/[^/]+/log");

    private RequiredScope() {}

    /**
     * Returns whether a caller may send {@code method} to {@code rawPath}.
     *
     * @param rawPath the path as it was received, with percent-encoding
     * @param authorities the caller's {@linkplain TokenHolder#authorities() authorities}
     */
    public static boolean isSatisfied(String method, String rawPath, Collection<String> authorities) {
        Optional<Scope> required = of(method, rawPath);
        if (required.isEmpty() || authorities.contains(required.get().authority())) {
            return true;
        }
        String path = decode(rawPath);
        return Arrays.stream(Scope.values())
                .anyMatch(scope -> authorities.contains(scope.authority()) && scope.matchesRequest(method, path));
    }

    /**
     * Returns the scope that a request requires unless the caller has a scope that lists it; empty if it is public.
     *
     * <p>Reads require READ. Commands (POST), node admin states and heartbeats, silences, routing controls and master
     * switches require OPERATE. Restores, upgrades and all other changes require ADMIN. People cannot command agents directly.
     */
    public static Optional<Scope> of(String method, String rawPath) {
        String path = decode(rawPath);
        if (path.equals(ControlPlaneSnapshots.PATH)
                || path.equals(RoutingUpdate.PATH)
                || path.equals(AcceptedToken.PATH)
                || SERVER_LOG_PATH.matcher(path).matches()) {
            // Even for reads, because these contain secrets, their hashes or user data.
            return Optional.of(Scope.ADMIN);
        }
        if (READ_METHODS.contains(method)) {
            return isPublic(path) ? Optional.empty() : Optional.of(Scope.READ);
        }
        if (path.startsWith("/api/v1/agent/")) {
            return Optional.of(Scope.NODE_CONTROL);
        }
        if (path.startsWith("/api/v1/host/")) {
            return Optional.of(Scope.HOST_CONTROL);
        }
        if (ADMIN_COMMAND_PATHS.matcher(path).matches()) {
            return Optional.of(Scope.ADMIN);
        }
        if (method.equals("POST")
                || (method.equals("PUT") && NODE_OPERATION_PATHS.matcher(path).matches())
                || path.startsWith("/api/v1/silences/")
                || SWITCH_PATHS.matcher(path).matches()) {
            return Optional.of(Scope.OPERATE);
        }
        return Optional.of(Scope.ADMIN);
    }

    /** Handlers are selected by the decoded path. Spring Security's firewall has already rejected encoded slashes. */
    private static String decode(String rawPath) {
        return UriUtils.decode(rawPath, StandardCharsets.UTF_8);
    }

    private static boolean isPublic(String path) {
        return path.equals("/actuator/health")
                || path.startsWith("/actuator/health/")
                || path.equals("/v3/api-docs")
                || path.startsWith("/v3/api-docs/");
    }
}
