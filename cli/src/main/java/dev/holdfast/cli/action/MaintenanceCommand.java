package dev.holdfast.cli.action;

import dev.holdfast.cli.session.Session;
import picocli.CommandLine.Command;

/** Takes a node out of service. */
@Command(name = "maintenance", description = "Drain a node, and keep it out of service until `enable`.")
public final class MaintenanceCommand extends DrainCommand {

    public MaintenanceCommand(Session session) {
        super(session);
    }

    @Override
    String operation() {
        return "maintenance";
    }
}
