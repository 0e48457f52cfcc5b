package dev.holdfast.cli.manifest;

import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.session.Session;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Compares manifests with the live resources, by means of dry runs. */
@Command(name = "diff", description = "Show what `apply` would change. Exits with 1 if there are differences.")
public final class DiffCommand implements Callable<Integer> {

    @Mixin
    private ManifestOptions files = new ManifestOptions();

    private final Session session;
    private ExitCode result = ExitCode.OK;

    public DiffCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        List<Manifest> manifests = files.read(session.environment());
        Change.submit(session.api(), manifests, Overrides.PREVIEW, true, change -> {
            if (!change.isUnchanged()) {
                session.terminal().print(change.diff());
                change.conflict().ifPresent(conflict -> session.terminal().note("warning: " + conflict));
                result = ExitCode.DIFFERENT;
            }
        });
        return result.value();
    }
}
