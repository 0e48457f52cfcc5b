package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.Session;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Cancels a restore after checking that it still awaits approval. */
@Command(
        name = "discard",
        description = "Discard a restore that awaits approval: stop its read-only server and delete its copy.")
public final class DiscardCommand extends StartCommand {

    @Parameters(paramLabel = "RESTORE", description = "ID of the restore.")
    private String restore = "";

    public DiscardCommand(Session session) {
        super(session);
    }

    @Override
    ApiPath path() {
        return ResourceKind.OPERATION.path(restore, "cancel");
    }

    @Override
    ObjectNode body() {
        return Json.object();
    }

    @Override
    JsonNode send(ObjectNode body, boolean dryRun) {
        if (!session.api()
                .get(ResourceKind.RESTORE.path(restore))
                .path("awaitingApproval")
                .asBoolean(false)) {
            throw new CommandException(
                    ExitCode.REJECTED,
                    "restore " + restore + " does not await approval; to stop it, use `holdfast cancel " + restore
                            + "`");
        }
        return super.send(body, dryRun);
    }

    @Override
    String subject() {
        return "discarding restore " + restore;
    }

    @Override
    Work work(JsonNode response) {
        return new Work(
                "holdfast get restore " + restore,
                () -> session.api().get(ResourceKind.RESTORE.path(restore)),
                Progress::ofDiscard);
    }
}
