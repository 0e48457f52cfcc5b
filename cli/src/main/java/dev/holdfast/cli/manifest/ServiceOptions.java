package dev.holdfast.cli.manifest;

import dev.holdfast.cli.api.ApiClient;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.Session;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for automation whose admin token must not pass through a gateway (ADR 44). */
final class ServiceOptions {

    @Option(
            names = "--failover-server",
            paramLabel = "URL",
            description = "failover-service, for DR plans. Needed only if --server is region-service.")
    private @Nullable String failover;

    @Option(
            names = "--health-server",
            paramLabel = "URL",
            description = "health-service, for alert rules. Needed only if --server is region-service.")
    private @Nullable String health;

    /** Returns the client for each declared kind. */
    Function<ResourceKind, ApiClient> connect(Session session) {
        ApiClient others = session.api();
        ApiClient plans = failover == null ? others : session.api(failover);
        ApiClient rules = health == null ? others : session.api(health);
        return kind -> switch (kind) {
            case DR_PLAN -> plans;
            case ALERT_RULE -> rules;
            default -> others;
        };
    }
}
