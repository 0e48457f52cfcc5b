package dev.holdfast.gateway.control.apiproxy;

import dev.holdfast.platform.discovery.ServiceId;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** A service behind the API proxy. */
public enum UpstreamService {
    REGION("region-service", ServiceId.REGION),
    HEALTH("health-service", ServiceId.HEALTH),
    FAILOVER("failover-service", ServiceId.FAILOVER);

    private static final String API = "/api/v1/";

    private static final Set<String> NODE_HEALTH_PATHS = Set.of("health", "probe", "hints", "heartbeat");

    private static final Set<String> CLUSTER_OPERATION_PATHS = Set.of(
            "rolling-restart",
            "primary",
            "explain",
            "readiness",
            "replication",
            "failover",
            "switchover",
            "publication",
            "nodes",
            "parameters",
            "reload",
            "spares",
            "backups",
            "upgrades");

    private static final Set<String> NODE_OPERATION_PATHS = Set.of("drain", "maintenance", "enable", "restart", "log");

    private static final Pattern REPORT_PATH =
            Pattern.compile(API + "((clusters/[^/]+/)?availability|incidents(/.*)?)");

    private final String service;
    private final ServiceId serviceId;

    UpstreamService(String service, ServiceId serviceId) {
        this.service = service;
        this.serviceId = serviceId;
    }

    /** Returns the service name that is used in logs and API documents. */
    public String service() {
        return service;
    }

    ServiceId serviceId() {
        return serviceId;
    }

    /** Returns the service that handles {@code path}, which may be a template, or empty if there is none. */
    public static Optional<UpstreamService> forPath(String path) {
        if (!path.startsWith(API)) {
            return Optional.empty();
        }
        if (wasServedByFailoverService(path)) {
            return Optional.of(HEALTH);
        }
        String[] segments = path.substring(API.length()).split("/", -1);
        String last = segments[segments.length - 1];
        boolean isSubresource = segments.length == 3;
        return switch (segments[0]) {
            case "nodes" -> {
                if (isSubresource && NODE_HEALTH_PATHS.contains(last)) {
                    yield Optional.of(HEALTH);
                }
                yield Optional.of(isSubresource && NODE_OPERATION_PATHS.contains(last) ? FAILOVER : REGION);
            }
            case "clusters" -> {
                boolean isOperation = segments.length > 2 && CLUSTER_OPERATION_PATHS.contains(segments[2]);
                boolean isNodeZone = segments.length == 5 && segments[2].equals("nodes") && last.equals("zone");
                yield Optional.of(isOperation && !isNodeZone ? FAILOVER : REGION);
            }
            case "regions",
                    "journal",
                    "processes",
                    "tokens",
                    "ownerships",
                    "routing-controls",
                    "safety-rules",
                    "hosts",
                    "applications",
                    "deployments",
                    "evacuations",
                    "region-matrix" -> Optional.of(REGION);
            case "observers", "alerts", "alert-rules", "silences", "risks", "receivers" -> Optional.of(HEALTH);
            case "operations", "failovers", "restores", "snapshots", "dr-plans", "drills", "store" ->
                Optional.of(FAILOVER);
            default -> Optional.empty();
        };
    }

    /** Returns whether health-service handles the path since version 0.2, and failover-service did before. */
    static boolean wasServedByFailoverService(String path) {
        return REPORT_PATH.matcher(path).matches();
    }
}
