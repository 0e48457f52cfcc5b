package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.ChangeCommand;
import dev.holdfast.cli.session.Session;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** Cancels an operation, a failover or a scheduled switchover. */
@Command(
        name = "cancel",
        description = "Cancel an operation, such as a backup, a restore or a rolling restart, or a change of primary.")
public final class CancelCommand extends ChangeCommand {

    private static final class Target {

        @Parameters(paramLabel = "OPERATION", description = "ID of the operation.")
        private String operation = "";

        @Option(
                names = "--failover",
                paramLabel = "CLUSTER",
                description = "Cancel the running failover or switchover of this cluster, before its promotion.")
        private @Nullable String failover;

        @Option(
                names = "--scheduled-switchover",
                paramLabel = "CLUSTER",
                description = "Cancel the switchover that is scheduled for this cluster.")
        private @Nullable String switchover;
    }

    @ArgGroup(multiplicity = "1")
    private Target target = new Target();

    public CancelCommand(Session session) {
        super(session);
    }

    @Override
    protected ApiPath path() {
        if (target.failover != null) {
            return ResourceKind.CLUSTER.path(target.failover, "failover", "cancel");
        }
        return target.switchover != null
                ? ResourceKind.CLUSTER.path(target.switchover, "switchover", "cancel")
                : ResourceKind.OPERATION.path(target.operation, "cancel");
    }

    @Override
    protected String report(JsonNode response) {
        if (target.failover != null) {
            return "Canceled the change of primary of cluster " + target.failover;
        }
        return target.switchover != null
                ? "Canceled the scheduled switchover of cluster " + target.switchover
                : "operation/" + target.operation + " " + Json.text(response, "state");
    }
}
