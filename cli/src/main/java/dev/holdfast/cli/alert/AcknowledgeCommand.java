package dev.holdfast.cli.alert;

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

/** Acknowledges an alert. */
@Command(name = "acknowledge", description = "Show others that you are working on an alert. It keeps firing.")
public final class AcknowledgeCommand extends ChangeCommand {

    @Parameters(paramLabel = "ALERT", description = "ID of the alert.")
    private String alert = "";

    @Option(names = "--comment", paramLabel = "TEXT", description = "Comment for other operators.")
    private @Nullable String comment;

    public AcknowledgeCommand(Session session) {
        super(session);
    }

    @Override
    protected ApiPath path() {
        return ResourceKind.ALERT.path(alert, "acknowledge");
    }

    @Override
    protected ObjectNode body() {
        return Json.object().put("comment", comment);
    }

    @Override
    protected String report(JsonNode response) {
        return "alert/" + alert + " acknowledged";
    }
}
