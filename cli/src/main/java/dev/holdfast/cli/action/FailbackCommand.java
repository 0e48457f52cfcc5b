package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.Session;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Returns traffic to an evacuated region. */
@Command(
        name = "failback",
        description = "Return traffic to an evacuated region in stages. Primaries do not move back.")
public final class FailbackCommand extends StartCommand {

    @Parameters(paramLabel = "REGION", description = "ID of the region.")
    private String region = "";

    @Option(names = "--reason", paramLabel = "TEXT", description = "Reason, recorded in the journal.")
    private @Nullable String reason;

    public FailbackCommand(Session session) {
        super(session);
    }

    @Override
    ApiPath path() {
        JsonNode health = session.api().get(ResourceKind.REGION.path(region, "health"));
        if (!health.hasNonNull("evacuation")) {
            throw new CommandException(ExitCode.REJECTED, "region " + region + " is not evacuated");
        }
        return ResourceKind.EVACUATION.path(Json.text(health, "evacuation"), "failback");
    }

    @Override
    ObjectNode body() {
        return Json.object().put("reason", reason);
    }

    @Override
    String subject() {
        return "the failback to region " + region;
    }

    @Override
    Work work(JsonNode response) {
        return Work.ofFailback(session.api(), Json.text(response, "id"));
    }

    @Override
    JsonNode preview(JsonNode response) {
        return select(response, "plan");
    }
}
