package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.Session;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Restores a cluster from its backups. */
@Command(
        name = "restore",
        description = "Restore a PostgreSQL cluster from its backups. Without a target, replays all archived WAL.")
public final class RestoreCommand extends StartCommand {

    @Parameters(paramLabel = "CLUSTER", description = "ID of the cluster that receives the data.")
    private String cluster = "";

    @Mixin
    private TargetOptions target = new TargetOptions();

    @Option(
            names = "--source",
            paramLabel = "CLUSTER",
            description = "Read the backups of this cluster. Default: its own.")
    private @Nullable String source;

    @Option(
            names = "--node",
            paramLabel = "NODE",
            description = "Node that restores the data and becomes the primary. Default: a standby.")
    private @Nullable String node;

    @Option(
            names = "--confirm",
            paramLabel = "CLUSTER",
            description = "Repeat the cluster's ID to confirm that its data is replaced.")
    private @Nullable String confirm;

    @Option(
            names = "--pause-before-cutover",
            description =
                    "Serve the recovered copy read-only until `approve` or `discard`. With --wait, exits as soon as"
                            + " the copy accepts connections.")
    private boolean pause;

    public RestoreCommand(Session session) {
        super(session);
    }

    @Override
    ApiPath path() {
        return ApiPath.of("restores");
    }

    @Override
    ObjectNode body() {
        ObjectNode body = Json.object()
                .put("cluster", cluster)
                .put("source", source)
                .put("node", node)
                .put("confirm", confirm)
                .put("pauseBeforeCutover", pause ? Boolean.TRUE : null);
        body.set("target", target.toJson());
        return body;
    }

    @Override
    String subject() {
        return "a restore of cluster " + cluster;
    }

    @Override
    Work work(JsonNode response) {
        Work restore = Work.of(session.api(), ResourceKind.RESTORE, Json.text(response, "operation/id"));
        return pause ? new Work(restore.command(), restore.poll(), Progress::ofPreview) : restore;
    }

    @Override
    JsonNode preview(JsonNode response) {
        return select(response, "plan")
                .setAll(super.preview(response.path("operation")).asObject());
    }
}
