package dev.holdfast.cli.resource;

import dev.holdfast.cli.session.Session;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Prints the runbook of a DR plan. */
@Command(name = "runbook", description = "Print a DR plan as a Markdown runbook.")
public final class RunbookCommand implements Runnable {

    @Parameters(paramLabel = "PLAN", description = "ID of the DR plan.")
    private String plan = "";

    private final Session session;

    public RunbookCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        String runbook = session.api().getText(ResourceKind.DR_PLAN.path(plan, "runbook"), "text/markdown");
        session.terminal().print(runbook.stripTrailing());
    }
}
