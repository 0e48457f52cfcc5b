package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.Session;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** Returns a node to service. */
@Command(name = "enable", description = "Return a drained node, or one in maintenance, to service.")
public final class EnableCommand extends StartCommand {

    @Parameters(paramLabel = "NODE", description = "ID of the node.")
    private String node = "";

    @Option(names = "--reason", paramLabel = "TEXT", description = "Reason, recorded in the journal.")
    private @Nullable String reason;

    public EnableCommand(Session session) {
        super(session);
    }

    @Override
    ApiPath path() {
        return ResourceKind.NODE.path(node, "enable");
    }

    @Override
    ObjectNode body() {
        return Json.object().put("reason", reason);
    }

    @Override
    String subject() {
        return "enabling node " + node;
    }
}
