package dev.holdfast.cli.resource;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.session.DryRunOption;
import dev.holdfast.cli.session.Session;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes a declared resource, or ends a silence. */
@Command(
        name = "delete",
        description = "Delete a declared resource, or end a silence. Deleting a cluster also deletes its nodes"
                + " and its application.")
public final class DeleteCommand implements Runnable {

    @Parameters(
            index = "0",
            paramLabel = "KIND",
            completionCandidates = ResourceKind.Names.class,
            description = "node, silence, or a kind that has manifests other than alert-rule.")
    private ResourceKind kind = ResourceKind.CLUSTER;

    @Parameters(index = "1", paramLabel = "ID", description = "ID of the resource.")
    private String id = "";

    @Option(
            names = "--confirm",
            paramLabel = "ID",
            description = "Repeat the ID to confirm the deletion of a DR plan, or of a cluster or application in use.")
    private @Nullable String confirm;

    @Option(
            names = "--force",
            description = "Delete even the last serving node. Requires --reason and the admin scope.")
    private boolean force;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Reason for --force, recorded in the journal.")
    private @Nullable String reason;

    @Mixin
    private DryRunOption dryRun = new DryRunOption();

    private final Session session;

    public DeleteCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        if (kind == ResourceKind.BACKUP) {
            throw CommandException.usage("use `holdfast backup CLUSTER --delete LABEL`");
        }
        if (kind == ResourceKind.SNAPSHOT) {
            throw CommandException.usage("use `holdfast snapshot CLUSTER NAME --delete`");
        }
        if (!kind.isDeletable()) {
            throw CommandException.usage(kind.plural() + " cannot be deleted");
        }
        if ((force && kind != ResourceKind.NODE) || (reason != null && !force)) {
            throw CommandException.usage("--force applies only to a node, and --reason only with --force");
        }
        List<String> removals = findRemovals();
        ApiPath path =
                kind.path(id).with("confirm", confirm).withFlag("force", force).with("reason", reason);
        session.api().delete(path, dryRun.isEnabled());
        session.terminal().print(Removals.report(dryRun.label(kind.singular() + "/" + id + " deleted"), removals));
    }

    private List<String> findRemovals() {
        if (kind != ResourceKind.CLUSTER && kind != ResourceKind.APPLICATION) {
            return List.of();
        }
        List<String> removals =
                new ArrayList<>(Removals.ofDeletion(session.api().get(kind.path(id))));
        if (kind == ResourceKind.CLUSTER
                && session.api().find(ResourceKind.APPLICATION.path(id)).isPresent()) {
            removals.add("removed application: " + id);
        }
        return List.copyOf(removals);
    }
}
