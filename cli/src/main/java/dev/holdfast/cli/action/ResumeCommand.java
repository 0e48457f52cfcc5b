package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.session.ChangeCommand;
import dev.holdfast.cli.session.Session;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import tools.jackson.databind.JsonNode;

/** Resumes automatic failover. */
@Command(name = "resume", description = "Resume the automatic failover of one or all clusters.")
public final class ResumeCommand extends ChangeCommand {

    @ArgGroup(multiplicity = "1")
    private PauseTarget target = new PauseTarget();

    public ResumeCommand(Session session) {
        super(session);
    }

    @Override
    protected ApiPath path() {
        return target.path("resume");
    }

    @Override
    protected String report(JsonNode response) {
        return "Resumed the automatic failover of " + target.describe()
                + (target.isGlobal() ? ", except those that were paused individually" : "")
                + (response.hasNonNull("globalPause") ? ", but it is still paused for all clusters" : "");
    }
}
