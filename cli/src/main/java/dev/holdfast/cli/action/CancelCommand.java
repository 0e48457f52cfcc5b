package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.ChangeCommand;
import dev.holdfast.cli.session.Session;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** Cancels an operation. */
@Command(
        name = "cancel",
        description = "Cancel an operation, such as a backup, a restore, a drill or a rolling restart.")
public final class CancelCommand extends ChangeCommand {

    @Parameters(paramLabel = "OPERATION", description = "ID of the operation.")
    private String operation = "";

    public CancelCommand(Session session) {
        super(session);
    }

    @Override
    protected ApiPath path() {
        return ResourceKind.OPERATION.path(operation, "cancel");
    }

    @Override
    protected String report(JsonNode response) {
        return "operation/" + operation + " " + Json.text(response, "state");
    }
}
