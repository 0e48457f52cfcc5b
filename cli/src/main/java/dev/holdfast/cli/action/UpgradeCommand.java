package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.Converters;
import dev.holdfast.cli.session.Session;
import java.time.Duration;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Starts or steers the major upgrade of a cluster. */
@Command(
        name = "upgrade",
        description =
                "Upgrade a PostgreSQL cluster to a new major version, by copying it to another cluster and moving its listeners.")
public final class UpgradeCommand extends StartCommand {

    @Parameters(paramLabel = "CLUSTER", description = "ID of the cluster that runs the old version.")
    private String cluster = "";

    @Option(
            names = "--to-cluster",
            paramLabel = "CLUSTER",
            description = "Start copying to this empty cluster. With --dry-run, only runs the preflight check.")
    private @Nullable String target;

    @Option(names = "--cutover", description = "Compare the data, and move the listeners to the new cluster.")
    private boolean cutover;

    @Option(names = "--rollback", description = "Compare the data, and move the listeners back. No write is lost.")
    private boolean rollback;

    @Option(names = "--finish", description = "End the upgrade after a cutover. No rollback is possible afterward.")
    private boolean finish;

    @Option(
            names = "--time-limit",
            paramLabel = "DURATION",
            description = "When a cutover or rollback gives up, and lets writes resume. Default: 10s.")
    private @Nullable Duration timeLimit;

    @Option(
            names = "--skip-comparison",
            description = "Rely on the last data comparison, unless a primary has changed since.")
    private boolean skipComparison;

    public UpgradeCommand(Session session) {
        super(session);
    }

    @Override
    ApiPath path() {
        return target != null
                ? ApiPath.of("clusters", cluster, "upgrades")
                : ApiPath.of("clusters", cluster, "upgrades", finish ? "finish" : move());
    }

    private String move() {
        return cutover ? "cutover" : "rollback";
    }

    @Override
    ObjectNode body() {
        if (Stream.of(target != null, cutover, rollback, finish)
                        .filter(Boolean::booleanValue)
                        .count()
                != 1) {
            throw CommandException.usage("exactly one of --to-cluster, --cutover, --rollback and --finish is required");
        }
        if (!cutover && !rollback && (timeLimit != null || skipComparison)) {
            throw CommandException.usage("--time-limit and --skip-comparison apply only to --cutover and --rollback");
        }
        return Json.object()
                .put("toCluster", target)
                .put("timeLimit", Converters.formatDuration(timeLimit))
                .put("skipComparison", skipComparison ? Boolean.TRUE : null);
    }

    @Override
    String subject() {
        if (target != null) {
            return "an upgrade of cluster " + cluster + " to " + target;
        }
        return "the " + (finish ? "last steps" : move()) + " of the upgrade of cluster " + cluster;
    }

    @Override
    Work work(JsonNode response) {
        JsonNode accepted = operationOf(response);
        Work work = Work.of(session.api(), ResourceKind.OPERATION, Json.text(accepted, "id"));
        return new Work(work.command(), work.poll(), operation -> Progress.ofUpgrade(accepted, operation));
    }

    @Override
    JsonNode preview(JsonNode response) {
        ObjectNode preview = Json.object();
        preview.putArray("steps")
                .addAll(Progress.unfinishedSteps(operationOf(response)).stream()
                        .map(step -> step.path("id"))
                        .toList());
        return preview;
    }

    private JsonNode operationOf(JsonNode response) {
        return target != null ? response.path("operation") : response;
    }
}
