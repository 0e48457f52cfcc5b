package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.session.ChangeCommand;
import dev.holdfast.cli.session.Session;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Pauses automatic failover. */
@Command(
        name = "pause",
        description = "Pause the automatic failover of one or all clusters. Manual failovers remain possible.")
public final class PauseCommand extends ChangeCommand {

    @ArgGroup(multiplicity = "1")
    private PauseTarget target = new PauseTarget();

    @Option(names = "--reason", required = true, paramLabel = "TEXT", description = "Reason, recorded in the journal.")
    private String reason = "";

    public PauseCommand(Session session) {
        super(session);
    }

    @Override
    protected ApiPath path() {
        return target.path("pause");
    }

    @Override
    protected ObjectNode body() {
        return Json.object().put("reason", reason);
    }

    @Override
    protected String report(JsonNode response) {
        return "Paused the automatic failover of " + target.describe();
    }
}
