package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.Session;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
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

    @Option(
            names = "--time",
            paramLabel = "TIME",
            description = "Restore the transactions that committed up to this time.")
    private @Nullable Instant time;

    @Option(names = "--lsn", paramLabel = "LSN", description = "Restore up to this LSN.")
    private @Nullable String lsn;

    @Option(
            names = "--restore-point",
            paramLabel = "NAME",
            description = "Restore up to this result of pg_create_restore_point.")
    private @Nullable String restorePoint;

    @Option(names = "--snapshot", paramLabel = "NAME", description = "Restore this snapshot.")
    private @Nullable String snapshot;

    @Option(
            names = "--backup",
            paramLabel = "LABEL",
            description = "Backup to start from. Default: the best one for the target.")
    private @Nullable String backup;

    @Option(
            names = "--timeline",
            paramLabel = "N",
            description = "Timeline to follow. Default: the one that contains the target.")
    private @Nullable Integer timeline;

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
                .put("confirm", confirm);
        body.putObject("target")
                .put("time", time == null ? null : time.toString())
                .put("lsn", lsn)
                .put("restorePoint", restorePoint)
                .put("snapshot", snapshot)
                .put("backup", backup)
                .put("timeline", timeline);
        return body;
    }

    @Override
    String subject() {
        return "a restore of cluster " + cluster;
    }

    @Override
    Work work(JsonNode response) {
        return Work.of(session.api(), ResourceKind.RESTORE, Json.text(response, "operation/id"));
    }

    @Override
    JsonNode preview(JsonNode response) {
        return select(response, "plan")
                .setAll(super.preview(response.path("operation")).asObject());
    }
}
