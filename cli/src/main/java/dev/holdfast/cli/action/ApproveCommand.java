package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.ChangeCommand;
import dev.holdfast.cli.session.Session;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Confirms a waiting step of an operation. */
@Command(name = "approve", description = "Approve a waiting step of a DR plan, a drill or a rolling restart.")
public final class ApproveCommand extends ChangeCommand {

    @Parameters(paramLabel = "OPERATION", description = "ID of the operation or drill.")
    private String operation = "";

    @Option(
            names = "--step",
            paramLabel = "ID",
            description = "The waiting step. Keeps a repeated command from approving the next one.")
    private @Nullable String step;

    public ApproveCommand(Session session) {
        super(session);
    }

    @Override
    protected ApiPath path() {
        return ResourceKind.OPERATION.path(operation, "confirm");
    }

    @Override
    protected ObjectNode body() {
        return Json.object().put("step", step);
    }

    @Override
    protected String report(JsonNode response) {
        return "operation/" + operation + " approved";
    }
}
