package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.session.Session;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** Starts a manual failover. */
@Command(
        name = "failover",
        description = "Fence and replace the primary, whatever its health. For a healthy primary, use `switchover`.")
public final class FailoverCommand extends PromotionCommand {

    @Option(
            names = "--allow-data-loss",
            description = "Promote even if acknowledged writes may be lost. Requires --reason and the admin scope.")
    private boolean allowDataLoss;

    public FailoverCommand(Session session) {
        super(session);
    }

    @Override
    ApiPath path() {
        return pathOf("failover");
    }

    @Override
    ObjectNode body() {
        return super.body().put("allowDataLoss", allowDataLoss);
    }

    @Override
    String subject() {
        return "a failover of " + owner();
    }
}
