package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.api.RepositoryParameter;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.Session;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Takes or deletes a backup. */
@Command(
        name = "backup",
        description = "Back up a PostgreSQL cluster, and then apply its retention, or delete one backup.")
public final class BackupCommand extends StartCommand {

    @Parameters(paramLabel = "CLUSTER", description = "ID of the cluster.")
    private String cluster = "";

    @Option(names = "--type", paramLabel = "TYPE", description = "full (default), differential or incremental.")
    private @Nullable Type type;

    @Option(names = "--delete", paramLabel = "LABEL", description = "Delete this backup instead of taking one.")
    private @Nullable String delete;

    @Option(names = "--cascade", description = "With --delete, also delete the backups that depend on it.")
    private boolean cascade;

    @Option(names = "--repository", paramLabel = "WHICH", description = "first (default) or second.")
    private @Nullable RepositoryParameter repository;

    private enum Type {
        FULL,
        DIFFERENTIAL,
        INCREMENTAL
    }

    public BackupCommand(Session session) {
        super(session);
    }

    @Override
    ApiPath path() {
        return delete == null
                ? ResourceKind.CLUSTER.path(cluster, "backups")
                : ResourceKind.CLUSTER
                        .path(cluster, "backups", delete)
                        .withFlag("cascade", cascade)
                        .with("repository", repository);
    }

    @Override
    ObjectNode body() {
        return Json.object()
                .put("type", type == null ? null : type.name())
                .put("repository", repository == null ? null : repository.name());
    }

    @Override
    JsonNode send(ObjectNode body, boolean dryRun) {
        if (delete == null && cascade) {
            throw CommandException.usage("--cascade requires --delete");
        }
        if (delete != null && type != null) {
            throw CommandException.usage("--type cannot be used with --delete");
        }
        return delete == null ? super.send(body, dryRun) : session.api().delete(path(), dryRun);
    }

    @Override
    String subject() {
        return (delete == null ? "a backup" : "the deletion of backup " + delete) + " of cluster " + cluster;
    }
}
