package dev.holdfast.cli.action;

import dev.holdfast.cli.output.OutputOptions;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.Session;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Waits for work that is already running. */
@Command(name = "wait", description = "Show the progress of work, and exit when it has ended.")
public final class WaitCommand implements Runnable {

    @Parameters(
            index = "0",
            paramLabel = "KIND",
            completionCandidates = ResourceKind.Names.class,
            description = "operation, restore, failover, evacuation, drill or deployment.")
    private ResourceKind kind = ResourceKind.OPERATION;

    @Parameters(index = "1", paramLabel = "ID", description = "ID of the work.")
    private String id = "";

    @Mixin
    private WaitOptions waitOptions = new WaitOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    private final Session session;

    public WaitCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        waitOptions.await(session, Work.of(session.api(), kind, id), output);
    }
}
