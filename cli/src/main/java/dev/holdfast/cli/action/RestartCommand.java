package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.Session;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** Starts a rolling restart. */
@Command(
        name = "restart",
        description = "Restart the nodes of a cluster in turn. A PostgreSQL primary is restarted last.")
public final class RestartCommand extends StartCommand {

    @Parameters(paramLabel = "CLUSTER", description = "ID of the cluster.")
    private String cluster = "";

    @Option(
            names = "--max-unavailable",
            paramLabel = "N",
            description = "Number of nodes to restart at a time. Default: 1.")
    private @Nullable Integer maxUnavailable;

    @Option(names = "--node", paramLabel = "ID", split = ",", description = "Restart only these nodes.")
    private List<String> nodes = new ArrayList<>();

    @Option(
            names = "--external",
            description = "Restart each PostgreSQL server yourself when the operation asks for it, and then approve.")
    private boolean external;

    @Option(
            names = "--force",
            description = "Proceed with too few serving nodes. Requires --reason and the admin scope.")
    private boolean force;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Reason, recorded in the journal.")
    private @Nullable String reason;

    public RestartCommand(Session session) {
        super(session);
    }

    @Override
    ApiPath path() {
        return ResourceKind.CLUSTER.path(cluster, "rolling-restart").withFlag("force", force);
    }

    @Override
    ObjectNode body() {
        ObjectNode body = Json.object().put("maxUnavailable", maxUnavailable).put("reason", reason);
        nodes.forEach(node -> body.withArrayProperty("nodes").add(node));
        return external ? body.put("external", true) : body;
    }

    @Override
    String subject() {
        return "a rolling restart of cluster " + cluster;
    }
}
