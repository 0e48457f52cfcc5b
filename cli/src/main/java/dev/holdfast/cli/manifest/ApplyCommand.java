package dev.holdfast.cli.manifest;

import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.OutputOptions;
import dev.holdfast.cli.resource.Removals;
import dev.holdfast.cli.session.DryRunOption;
import dev.holdfast.cli.session.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Creates or replaces resources. */
@Command(
        name = "apply",
        description = "Create or replace the resources in manifest files. Omitted fields take their defaults, and"
                + " nodes that a cluster's manifest omits are removed. Lists what it removes, and stops at the"
                + " first error.")
public final class ApplyCommand implements Runnable {

    @Mixin
    private ManifestOptions files = new ManifestOptions();

    @Option(
            names = "--force",
            description = "Apply even if a cluster in service loses all serving nodes, all routes, a listener or its"
                    + " published names. Requires --reason.")
    private boolean force;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Reason for --force, recorded in the journal.")
    private @Nullable String reason;

    @Option(
            names = "--confirm",
            paramLabel = "ID",
            description = "Confirm that this cluster loses its backup repository or keeps fewer backups, that this"
                    + " application loses all instances in a region, or that this DR plan loses steps. Repeatable.")
    private List<String> confirmed = new ArrayList<>();

    @Mixin
    private DryRunOption dryRun = new DryRunOption();

    @Mixin
    private OutputOptions output = new OutputOptions();

    private final Session session;

    public ApplyCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        List<Manifest> manifests = files.read(session.environment().input());
        Change.submit(
                session.api(),
                manifests,
                new Overrides(force, Optional.ofNullable(reason), confirmed::contains),
                dryRun.isEnabled(),
                change -> {
                    change.conflict().ifPresent(conflict -> {
                        throw new CommandException(ExitCode.REJECTED, conflict);
                    });
                    output.printNext(
                            session.terminal(),
                            change.manifest().kind().toDocument(change.after()),
                            () -> Removals.report(dryRun.label(change.summary()), change.removals()));
                });
    }
}
