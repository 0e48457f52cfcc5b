package dev.holdfast.cli.action;

import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.session.Session;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A command that replaces the primary of a cluster. */
abstract class PromotionCommand extends StartCommand {

    @Parameters(paramLabel = "CLUSTER", description = "ID of the cluster.")
    String cluster = "";

    @Option(names = "--to", paramLabel = "NODE", description = "Node to promote. Default: the best standby.")
    private @Nullable String target;

    @Option(
            names = "--epoch",
            paramLabel = "N",
            description = "Proceed only if the cluster is still in this epoch, which `status` shows.")
    private @Nullable Long epoch;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Reason, recorded in the journal.")
    private @Nullable String reason;

    PromotionCommand(Session session) {
        super(session);
    }

    @Override
    ObjectNode body() {
        return Json.object().put("target", target).put("epoch", epoch).put("reason", reason);
    }

    @Override
    final Work work(JsonNode response) {
        return Work.ofFailover(session.api(), response);
    }

    @Override
    final JsonNode preview(JsonNode response) {
        return select(response, "durability", "durabilityRisks", "activeFailover", "scheduled");
    }
}
