package dev.holdfast.cli.status;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.Session;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Prints an incident as Markdown. */
@Command(name = "postmortem", description = "Print an incident as the Markdown draft of a postmortem.")
public final class PostmortemCommand implements Runnable {

    @Parameters(paramLabel = "INCIDENT", description = "ID of the incident.")
    private String incident = "";

    private final Session session;

    public PostmortemCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        ApiPath path = ResourceKind.INCIDENT.path(incident, "postmortem");
        session.terminal().print(session.api().getText(path, "text/markdown").stripTrailing());
    }
}
