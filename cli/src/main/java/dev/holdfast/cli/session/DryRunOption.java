package dev.holdfast.cli.session;

import picocli.CommandLine.Option;

/** The option that previews a change. */
public final class DryRunOption {

    @Option(names = "--dry-run", description = "Have the server validate and preview the change, without applying it.")
    private boolean enabled;

    public boolean isEnabled() {
        return enabled;
    }

    /** Marks the report of a change that was only previewed. */
    public String label(String report) {
        return enabled ? report + " (dry run)" : report;
    }
}
