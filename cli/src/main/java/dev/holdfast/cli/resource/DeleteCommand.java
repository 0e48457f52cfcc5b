package dev.holdfast.cli.resource;

import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.session.DryRunOption;
import dev.holdfast.cli.session.Session;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Deletes a declared resource, or ends a silence. */
@Command(
        name = "delete",
        description = "Delete a declared resource, or end a silence. Deleting a cluster also deletes its nodes.")
public final class DeleteCommand implements Runnable {

    @Parameters(
            index = "0",
            paramLabel = "KIND",
            completionCandidates = ResourceKind.Names.class,
            description = "node, silence, or a kind that has manifests other than alert-rule.")
    private ResourceKind kind = ResourceKind.CLUSTER;

    @Parameters(index = "1", paramLabel = "ID", description = "ID of the resource.")
    private String id = "";

    @Mixin
    private DryRunOption dryRun = new DryRunOption();

    private final Session session;

    public DeleteCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        if (!kind.isDeletable()) {
            throw CommandException.usage(kind.plural() + " cannot be deleted");
        }
        session.api().delete(kind.path(id), dryRun.isEnabled());
        session.terminal().print(dryRun.label(kind.singular() + "/" + id + " deleted"));
    }
}
