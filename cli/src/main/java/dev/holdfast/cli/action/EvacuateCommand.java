package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.Converters;
import dev.holdfast.cli.session.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Evacuates a region. */
@Command(
        name = "evacuate",
        description = "Move traffic and primaries out of a region in stages. A dry run shows the impact.")
public final class EvacuateCommand extends StartCommand {

    @Parameters(paramLabel = "REGION", description = "ID of the region.")
    private String region = "";

    @Option(
            names = "--stages",
            paramLabel = "PERCENT",
            split = ",",
            description = "Share of the traffic that has moved after each stage. Default: 10,25,50,100.")
    private List<Integer> stages = new ArrayList<>();

    @Option(
            names = "--hold",
            paramLabel = "DURATION",
            description = "Time that each stage must stay healthy. Default: 1m.")
    private @Nullable Duration hold;

    @Option(names = "--keep-primaries", description = "Do not switch database primaries over to other regions.")
    private boolean keepPrimaries;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Reason, recorded in the journal.")
    private @Nullable String reason;

    public EvacuateCommand(Session session) {
        super(session);
    }

    @Override
    ApiPath path() {
        return ResourceKind.REGION.path(region, "evacuations");
    }

    @Override
    ObjectNode body() {
        ObjectNode body = Json.object().put("reason", reason);
        ObjectNode plan = body.putObject("plan")
                .put("hold", Converters.formatDuration(hold))
                .put("movePrimaries", !keepPrimaries);
        stages.forEach(stage -> plan.withArrayProperty("stages").add(stage));
        return body;
    }

    @Override
    String subject() {
        return "the evacuation of region " + region;
    }

    @Override
    Work work(JsonNode response) {
        return Work.of(session.api(), ResourceKind.EVACUATION, Json.text(response, "id"));
    }

    @Override
    JsonNode preview(JsonNode response) {
        return select(response, "impact", "plan");
    }
}
