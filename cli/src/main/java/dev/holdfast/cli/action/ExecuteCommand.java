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

/** Executes a DR plan. */
@Command(name = "execute", description = "Execute a DR plan on the real system. Nothing is undone afterward.")
public final class ExecuteCommand extends StartCommand {

    @Parameters(paramLabel = "PLAN", description = "ID of the DR plan.")
    private String plan = "";

    @Option(names = "--reason", paramLabel = "TEXT", description = "Reason, recorded in the journal.")
    private @Nullable String reason;

    public ExecuteCommand(Session session) {
        super(session);
    }

    @Override
    ApiPath path() {
        return ResourceKind.DR_PLAN.path(plan, "executions");
    }

    @Override
    ObjectNode body() {
        return Json.object().put("reason", reason);
    }

    @Override
    String subject() {
        return "the execution of DR plan " + plan;
    }
}
