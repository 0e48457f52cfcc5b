package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiClient;
import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.resource.ResourceKind;
import java.util.function.Function;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Long-running work that can be polled.
 *
 * @param command a command line that shows or follows the work
 * @param poll reads the work's resource
 * @param interpret derives the progress from that resource
 */
public record Work(String command, Supplier<JsonNode> poll, Function<JsonNode, Progress> interpret) {

    /** More than the number of failovers that can start between two polls. */
    private static final int RECENT_FAILOVERS = 10;

    /**
     * Returns the work of a resource.
     *
     * @throws CommandException if resources of this kind are not work
     */
    public static Work of(ApiClient api, ResourceKind kind, String id) {
        Function<JsonNode, Progress> interpret = switch (kind) {
            case OPERATION -> Progress::ofOperation;
            case RESTORE -> Progress::ofRestore;
            case FAILOVER -> Progress::ofFailover;
            case EVACUATION -> Progress::ofEvacuation;
            case DEPLOYMENT -> DeploymentProgress::of;
            case DRILL ->
                report -> Progress.ofDrill(
                        report,
                        report.hasNonNull("endedAt")
                                ? MissingNode.getInstance()
                                : api.get(ResourceKind.OPERATION.path(id)));
            default ->
                throw CommandException.usage(
                        "KIND must be operation, restore, failover, evacuation, drill or deployment (got "
                                + kind.singular() + ")");
        };
        return new Work("holdfast wait " + kind.singular() + " " + id, () -> api.get(kind.path(id)), interpret);
    }

    /** Returns the replacement of the store's primary that the request with this response started. */
    static Work ofStoreFailover(ApiClient api, JsonNode accepted) {
        return new Work(
                "holdfast store",
                () -> api.get(ApiPath.of("store")),
                store -> Progress.ofStoreFailover(accepted, store));
    }

    static Work ofFailback(ApiClient api, String evacuation) {
        return new Work(
                "holdfast get evacuation " + evacuation,
                () -> api.get(ResourceKind.EVACUATION.path(evacuation)),
                Progress::ofFailback);
    }

    /** Returns the rollback of a deployment that has been aborted. */
    public static Work ofRollback(ApiClient api, String deployment) {
        return new Work(
                "holdfast describe deployment " + deployment,
                () -> api.get(ResourceKind.DEPLOYMENT.path(deployment)),
                DeploymentProgress::ofRollback);
    }

    /**
     * Returns the failover that a request started or unblocked. The response does not name it, so this selects the
     * oldest one that had not ended before the request's revision.
     *
     * @param primary the response to the request
     */
    static Work ofFailover(ApiClient api, JsonNode primary) {
        String cluster = Json.text(primary, "cluster");
        long revision = primary.path("version").asLong();
        String command = "holdfast get failovers --cluster " + cluster;
        Supplier<JsonNode> poll =
                () -> api.list(ApiPath.of("failovers").with("cluster", cluster), RECENT_FAILOVERS).reversed().stream()
                        .filter(report -> !report.hasNonNull("endedAt")
                                || report.path("revisions").valueStream().anyMatch(event -> event.asLong() >= revision))
                        .findFirst()
                        .orElseThrow(() -> new CommandException(
                                ExitCode.NOT_FOUND,
                                "the request was accepted, but no failover is recorded for it; see `holdfast events"
                                        + " --cluster " + cluster + "`"));
        return new Work(command, poll, Progress::ofFailover);
    }
}
