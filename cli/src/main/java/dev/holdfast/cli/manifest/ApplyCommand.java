package dev.holdfast.cli.manifest;

import dev.holdfast.cli.output.OutputOptions;
import dev.holdfast.cli.session.DryRunOption;
import dev.holdfast.cli.session.Session;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Creates or replaces resources. */
@Command(
        name = "apply",
        description = "Create or replace the resources in manifest files. Omitted fields take their defaults, and"
                + " nodes that a cluster's manifest omits are removed. Stops at the first error.")
public final class ApplyCommand implements Runnable {

    @Mixin
    private ManifestOptions files = new ManifestOptions();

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
                dryRun.isEnabled(),
                change -> output.printNext(session.terminal(), change.after(), () -> dryRun.label(change.summary())));
    }
}
