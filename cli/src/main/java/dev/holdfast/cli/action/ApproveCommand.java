package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.Session;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Confirms a waiting step of an operation, or approves the cutover of a paused restore. */
@Command(
        name = "approve",
        description = "Approve a paused restore, or a waiting step of a DR plan, a drill or a rolling restart.")
public final class ApproveCommand extends StartCommand {

    @Parameters(paramLabel = "OPERATION", description = "ID of the operation, restore or drill.")
    private String operation = "";

    @Option(
            names = "--step",
            paramLabel = "ID",
            description = "The waiting step. Keeps a repeated command from approving the next one.")
    private @Nullable String step;

    @Option(
            names = "--confirm",
            paramLabel = "CLUSTER",
            description = "For a restore in place, repeat the cluster's ID to confirm that its data is replaced.")
    private @Nullable String confirm;

    /** The operation's type; null until it has been read. */
    private @Nullable String type;

    public ApproveCommand(Session session) {
        super(session);
    }

    private ResourceKind kind() {
        if (type == null) {
            type = Json.text(session.api().get(ResourceKind.OPERATION.path(operation)), "type");
        }
        return switch (type) {
            case "RESTORE" -> ResourceKind.RESTORE;
            case "DRILL" -> ResourceKind.DRILL;
            default -> ResourceKind.OPERATION;
        };
    }

    @Override
    ApiPath path() {
        return kind() == ResourceKind.RESTORE
                ? ResourceKind.RESTORE.path(operation, "approve")
                : ResourceKind.OPERATION.path(operation, "confirm");
    }

    @Override
    ObjectNode body() {
        return kind() == ResourceKind.RESTORE
                ? Json.object().put("confirm", confirm)
                : Json.object().put("step", step);
    }

    @Override
    String subject() {
        return "the next steps of " + kind().singular() + " " + operation;
    }

    @Override
    Work work(JsonNode response) {
        return Work.of(session.api(), kind(), operation);
    }

    @Override
    JsonNode preview(JsonNode response) {
        return super.preview(kind() == ResourceKind.RESTORE ? response.path("operation") : response);
    }

    @Override
    String acceptance(JsonNode response) {
        return "operation/" + operation + " approved";
    }
}
