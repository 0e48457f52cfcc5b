package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.Session;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A command that replaces the primary of a cluster. */
abstract class PromotionCommand extends StartCommand {

    @Parameters(arity = "0..1", paramLabel = "CLUSTER", description = "ID of the cluster.")
    private String cluster = "";

    @Option(names = "--store", description = "Replace the primary of the highly available store instead.")
    private boolean store;

    @Option(names = "--to", paramLabel = "NODE", description = "Node to promote. Default: the best standby.")
    private @Nullable String target;

    @Option(
            names = "--epoch",
            paramLabel = "N",
            description = "Proceed only if the cluster is still in this epoch, which `status` shows.")
    private @Nullable Long epoch;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Reason, recorded in the journal.")
    private @Nullable String reason;

    @Option(
            names = "--from",
            paramLabel = "NODE",
            description = "Proceed only if this node is the primary. Otherwise, change nothing and exit with 0.")
    private @Nullable String source;

    PromotionCommand(Session session) {
        super(session);
    }

    /** Returns the path of an action on the cluster or the store. */
    final ApiPath pathOf(String action) {
        if (store != cluster.isEmpty()) {
            throw CommandException.usage("specify either CLUSTER or --store");
        }
        return store ? ApiPath.of("store", action) : ResourceKind.CLUSTER.path(cluster, action);
    }

    /** Returns "the store", or a text such as "cluster db". */
    final String owner() {
        return store ? "the store" : "cluster " + cluster;
    }

    /** Pins the epoch, so that a primary that has changed in the meantime is not replaced. */
    @Override
    final Optional<String> findReasonToSkip() {
        if (source == null) {
            return Optional.empty();
        }
        ApiPath clusterPath = pathOf("primary");
        JsonNode current = session.api().get(store ? ApiPath.of("store") : clusterPath);
        if (!current.hasNonNull("primary")) {
            throw new CommandException(ExitCode.REJECTED, owner() + " has no primary that Holdfast manages");
        }
        if (!Json.text(current, "primary").equals(source)) {
            return Optional.of(
                    "The primary of " + owner() + " is " + Json.text(current, "primary") + "; nothing to do.");
        }
        epoch = Objects.requireNonNullElse(epoch, current.path("epoch").asLong());
        return Optional.empty();
    }

    @Override
    ObjectNode body() {
        return Json.object().put("target", target).put("epoch", epoch).put("reason", reason);
    }

    @Override
    final Work work(JsonNode response) {
        return store ? Work.ofStoreFailover(session.api(), response) : Work.ofFailover(session.api(), response);
    }

    @Override
    final JsonNode preview(JsonNode response) {
        return select(response, "durability", "durabilityRisks", "activeFailover", "scheduled", "problems");
    }
}
