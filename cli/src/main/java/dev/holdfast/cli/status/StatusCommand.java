package dev.holdfast.cli.status;

import dev.holdfast.cli.api.ApiClient;
import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.output.OutputOptions;
import dev.holdfast.cli.session.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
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
        description = "Show the roles, health and replication lag of all nodes, and the firing alerts.")
public final class StatusCommand implements Runnable {

    private static final int CONCURRENT_REQUESTS = 8;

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
        ObjectNode status = api.get(ApiPath.of("status")).asObject();
        ArrayNode clusters = status.withArrayProperty("clusters");
        if (clusterId != null) {
            clusters.removeIf(cluster -> !Json.text(cluster, "id").equals(clusterId));
            if (clusters.isEmpty()) {
                throw new CommandException(ExitCode.NOT_FOUND, "cluster " + clusterId + " does not exist");
            }
        }
        List<Detail> details = new ArrayList<>();
        ApiPath alerts = ApiPath.of("alerts").with("cluster", clusterId).with("limit", ALERT_COUNT);
        details.add(new Detail(status, "alerts", () -> api.get(alerts)));
        for (JsonNode cluster : clusters) {
            // Only PostgreSQL clusters have a quorum.
            if (cluster.path("primary").has("guaranteed")) {
                ApiPath path = ApiPath.of("clusters", Json.text(cluster, "id"), "replication");
                details.add(new Detail(cluster.asObject(), "replication", () -> api.get(path)));
            }
        }
        addDetails(details);
        output.print(session.terminal(), status, () -> StatusReport.render(status));
    }

    /** A field that a control service provides. */
    private record Detail(ObjectNode parent, String name, Callable<JsonNode> request) {}

    /** Adds the details that arrive in time, and warns once for each kind of detail that does not. */
    private void addDetails(List<Detail> details) {
        ExecutorService executor = Executors.newFixedThreadPool(
                CONCURRENT_REQUESTS, Thread.ofPlatform().daemon().factory());
        Map<String, String> failures = new LinkedHashMap<>();
        try {
            List<Future<JsonNode>> responses = executor.invokeAll(
                    details.stream().map(Detail::request).toList(), DETAILS_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            for (int index = 0; index < details.size(); index++) {
                Detail detail = details.get(index);
                Future<JsonNode> response = responses.get(index);
                switch (response.state()) {
                    case SUCCESS -> detail.parent().set(detail.name(), response.resultNow());
                    case FAILED ->
                        failures.putIfAbsent(
                                detail.name(),
                                String.valueOf(response.exceptionNow().getMessage()));
                    default ->
                        failures.putIfAbsent(detail.name(), "no response in " + DETAILS_TIMEOUT.toSeconds() + "s");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandException(ExitCode.INTERNAL, "interrupted", e);
        } finally {
            executor.shutdownNow();
        }
        failures.forEach((name, reason) -> session.terminal().note("warning: cannot show " + name + ": " + reason));
    }
}
