package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.ChangeCommand;
import dev.holdfast.cli.session.Session;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** Resumes automatic failover. */
@Command(name = "resume", description = "Resume the automatic failover of a cluster.")
public final class ResumeCommand extends ChangeCommand {

    @Parameters(paramLabel = "CLUSTER", description = "ID of the cluster.")
    private String cluster = "";

    public ResumeCommand(Session session) {
        super(session);
    }

    @Override
    protected ApiPath path() {
        return ResourceKind.CLUSTER.path(cluster, "failover", "resume");
    }

    @Override
    protected String report(JsonNode response) {
        return "Resumed the automatic failover of cluster " + cluster
                + (response.hasNonNull("globalPause") ? ", but it is still paused for all clusters" : "");
    }
}
