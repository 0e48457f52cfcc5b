package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.Session;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** Verifies that a cluster's backups can be restored. */
@Command(
        name = "verify",
        description = "Restore a PostgreSQL cluster's backups into a scratch instance, and check it. With --wait, exits"
                + " with 7 if a check fails.")
public final class VerifyCommand extends StartCommand {

    @Parameters(paramLabel = "CLUSTER", description = "ID of the cluster.")
    private String cluster = "";

    @Mixin
    private TargetOptions target = new TargetOptions();

    public VerifyCommand(Session session) {
        super(session);
    }

    @Override
    ApiPath path() {
        return ResourceKind.CLUSTER.path(cluster, "backups", "verifications");
    }

    @Override
    ObjectNode body() {
        return Json.object().set("target", target.toJson());
    }

    @Override
    String subject() {
        return "a verification of the backups of cluster " + cluster;
    }
}
