package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.Converters;
import dev.holdfast.cli.session.Session;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** Drains a node. */
@Command(name = "drain", description = "Stop new requests to a node, and let its in-flight requests finish.")
public sealed class DrainCommand extends StartCommand permits MaintenanceCommand {

    @Parameters(paramLabel = "NODE", description = "ID of the node.")
    private String node = "";

    @Option(
            names = "--drain-timeout",
            paramLabel = "DURATION",
            description = "Time for in-flight requests. Default: the cluster's drainTimeout.")
    private @Nullable Duration drainTimeout;

    @Option(names = "--force", description = "Drain even the last serving node. Requires --reason and the admin scope.")
    private boolean force;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Reason, recorded in the journal.")
    private @Nullable String reason;

    public DrainCommand(Session session) {
        super(session);
    }

    @Override
    ApiPath path() {
        return ResourceKind.NODE.path(node, operation()).withFlag("force", force);
    }

    @Override
    ObjectNode body() {
        return Json.object()
                .put("timeout", Converters.formatDuration(drainTimeout))
                .put("reason", reason);
    }

    @Override
    String subject() {
        return "draining node " + node;
    }

    /** Returns the last segment of the path that starts the operation. */
    String operation() {
        return "drain";
    }
}
