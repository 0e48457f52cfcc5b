package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.ChangeCommand;
import dev.holdfast.cli.session.Session;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Lets a primary acknowledge commits without a standby. */
@Command(
        name = "degrade",
        description = "Accept writes without a standby until one has caught up. They are lost if the primary is."
                + " Requires the admin scope.")
public final class DegradeCommand extends ChangeCommand {

    @Parameters(paramLabel = "CLUSTER", description = "ID of the cluster.")
    private String cluster = "";

    @Option(names = "--reason", required = true, paramLabel = "TEXT", description = "Reason, recorded in the journal.")
    private String reason = "";

    public DegradeCommand(Session session) {
        super(session);
    }

    @Override
    protected ApiPath path() {
        return ResourceKind.CLUSTER.path(cluster, "failover", "degrade");
    }

    @Override
    protected ObjectNode body() {
        return Json.object().put("reason", reason);
    }

    @Override
    protected String report(JsonNode response) {
        return "cluster/" + cluster + " accepts writes without a standby";
    }
}
