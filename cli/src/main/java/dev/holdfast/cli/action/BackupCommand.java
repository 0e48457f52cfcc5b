package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.Session;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** Takes a backup. */
@Command(name = "backup", description = "Back up a PostgreSQL cluster, and then apply its retention.")
public final class BackupCommand extends StartCommand {

    @Parameters(paramLabel = "CLUSTER", description = "ID of the cluster.")
    private String cluster = "";

    @Option(names = "--type", paramLabel = "TYPE", description = "full (default), differential or incremental.")
    private @Nullable Type type;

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
        return ResourceKind.CLUSTER.path(cluster, "backups");
    }

    @Override
    ObjectNode body() {
        return Json.object().put("type", type == null ? null : type.name());
    }

    @Override
    String subject() {
        return "a backup of cluster " + cluster;
    }
}
