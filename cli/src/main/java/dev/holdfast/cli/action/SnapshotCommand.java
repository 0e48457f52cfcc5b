package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.api.RepositoryParameter;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.session.Session;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Takes or deletes a database snapshot. */
@Command(
        name = "snapshot",
        description = "Take a full backup that has a name and is exempt from retention, or delete such a snapshot.")
public final class SnapshotCommand extends StartCommand {

    @Parameters(index = "0", paramLabel = "CLUSTER", description = "ID of the cluster.")
    private String cluster = "";

    @Parameters(index = "1", paramLabel = "NAME", description = "Name of the snapshot.")
    private String name = "";

    @Option(names = "--delete", description = "Make the snapshot an ordinary backup, and then apply retention.")
    private boolean delete;

    @Option(names = "--repository", paramLabel = "WHICH", description = "first (default) or second.")
    private @Nullable RepositoryParameter repository;

    public SnapshotCommand(Session session) {
        super(session);
    }

    @Override
    ApiPath path() {
        return delete ? ApiPath.of("snapshots", cluster, name).with("repository", repository) : ApiPath.of("snapshots");
    }

    @Override
    ObjectNode body() {
        return Json.object()
                .put("cluster", cluster)
                .put("name", name)
                .put("repository", repository == null ? null : repository.name());
    }

    @Override
    JsonNode send(ObjectNode body, boolean dryRun) {
        return delete ? session.api().delete(path(), dryRun) : super.send(body, dryRun);
    }

    @Override
    String subject() {
        return (delete ? "the deletion of snapshot " : "snapshot ") + name + " of cluster " + cluster;
    }
}
