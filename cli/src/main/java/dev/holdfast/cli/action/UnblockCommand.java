package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.ChangeCommand;
import dev.holdfast.cli.session.Session;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** Acknowledges the conditions that suspend automatic failover until an operator has seen them. */
@Command(
        name = "unblock",
        description = "Acknowledge repeated failovers, lost failover slots or a restored store, so that automatic"
                + " failover works again.")
public final class UnblockCommand extends ChangeCommand {

    @Parameters(paramLabel = "CLUSTER", description = "ID of the cluster.")
    private String cluster = "";

    @Option(
            names = "--primary",
            paramLabel = "NODE",
            description = "The current primary, after a restore of the store. Required for a webhook cluster.")
    private @Nullable String primary;

    public UnblockCommand(Session session) {
        super(session);
    }

    @Override
    protected ApiPath path() {
        return ResourceKind.CLUSTER.path(cluster, "failover", "acknowledge").with("primary", primary);
    }

    @Override
    protected String report(JsonNode response) {
        return "cluster/" + cluster + " acknowledged";
    }
}
