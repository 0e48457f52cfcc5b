package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.Session;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Starts a drill. */
@Command(
        name = "drill",
        description = "Test a DR plan. With --wait, fails if a scratch or live drill does not prove the objectives.")
public final class DrillCommand extends StartCommand {

    @Parameters(paramLabel = "PLAN", description = "ID of the DR plan.")
    private String plan = "";

    @Option(
            names = "--mode",
            paramLabel = "MODE",
            description =
                    "dry-run (default) only checks the steps, scratch also restores into scratch instances, and live changes the real system.")
    private String mode = "dry-run";

    @Option(names = "--reason", paramLabel = "TEXT", description = "Reason, recorded in the journal.")
    private @Nullable String reason;

    public DrillCommand(Session session) {
        super(session);
    }

    @Override
    ApiPath path() {
        return ApiPath.of("drills");
    }

    @Override
    ObjectNode body() {
        return Json.object()
                .put("plan", plan)
                .put("mode", mode.toUpperCase(Locale.ROOT).replace('-', '_'))
                .put("reason", reason);
    }

    @Override
    String subject() {
        return "a " + mode + " drill of DR plan " + plan;
    }

    @Override
    Work work(JsonNode response) {
        return Work.of(session.api(), ResourceKind.DRILL, Json.text(response, "id"));
    }
}
