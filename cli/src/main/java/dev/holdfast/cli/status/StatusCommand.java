package dev.holdfast.cli.status;

import dev.holdfast.cli.api.ApiClient;
import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.output.OutputOptions;
import dev.holdfast.cli.session.Session;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Shows the gateway's view of the system, which is available even while the control services are down. */
@Command(
        name = "status",
        description = "Show the roles, health and replication lag of all nodes, availability, and the firing alerts.")
public final class StatusCommand implements Runnable {

    private static final int ALERT_COUNT = 10;

    /** Limits how long a slow control service can delay the gateway's part of the status. */
    private static final Duration DETAILS_TIMEOUT = Duration.ofSeconds(5);

    @Parameters(arity = "0..1", paramLabel = "CLUSTER", description = "Show only this cluster.")
    private @Nullable String clusterId;

    @Mixin
    private OutputOptions output = new OutputOptions();

    private final Session session;

    public StatusCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        ApiClient api = session.api();
        ObjectNode status = load(api, clusterId);
        ArrayNode clusters = status.withArrayProperty("clusters");
        Details details = new Details();
        ApiPath alerts = ApiPath.of("alerts").with("cluster", clusterId).with("limit", ALERT_COUNT);
        details.add(status, "alerts", () -> api.get(alerts));
        details.add(
                status,
                "availability",
                () -> clusterId == null
                        ? status.arrayNode().addAll(api.list(ApiPath.of("availability"), Integer.MAX_VALUE))
                        : status.arrayNode().add(api.get(ApiPath.of("clusters", clusterId, "availability"))));
        for (JsonNode cluster : clusters) {
            // Only PostgreSQL clusters have a quorum.
            if (cluster.path("primary").has("guaranteed")) {
                ApiPath path = ApiPath.of("clusters", Json.text(cluster, "id"), "replication");
                details.add(cluster.asObject(), "replication", () -> api.get(path));
            }
        }
        details.load(DETAILS_TIMEOUT)
                .forEach((name, failure) ->
                        session.terminal().note("warning: cannot show " + name + ": " + failure.getMessage()));
        output.print(session.terminal(), status, () -> StatusReport.render(status));
    }

    /** Returns the gateway's status with all clusters, or only with the given one. */
    static ObjectNode load(ApiClient api, @Nullable String clusterId) {
        ObjectNode status = api.get(ApiPath.of("status")).asObject();
        if (clusterId != null
                && status.withArrayProperty("clusters")
                        .removeIf(cluster -> !Json.text(cluster, "id").equals(clusterId))
                        .isEmpty()) {
            throw new CommandException(ExitCode.NOT_FOUND, "cluster " + clusterId + " does not exist");
        }
        return status;
    }
}
