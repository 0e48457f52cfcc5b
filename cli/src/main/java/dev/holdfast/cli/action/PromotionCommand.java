package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.Session;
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

    private @Nullable JsonNode primaryRecord;

    PromotionCommand(Session session) {
        super(session);
    }

    /** Returns the path of an action on the cluster or the store. */
    final ApiPath pathOf(String action) {
        return isStore() ? ApiPath.of("store", action) : ResourceKind.CLUSTER.path(cluster, action);
    }

    private boolean isStore() {
        if (store != cluster.isEmpty()) {
            throw CommandException.usage("specify either CLUSTER or --store");
        }
        return store;
    }

    /** Returns "the store", or a text such as "cluster db". */
    final String owner() {
        return store ? "the store" : "cluster " + cluster;
    }

    @Override
    final Optional<String> findReasonToSkip() {
        if (source == null) {
            return Optional.empty();
        }
        String primary = Json.text(primaryRecord(), "primary");
        return primary.equals(source)
                ? Optional.empty()
                : Optional.of("The primary of " + owner() + " is " + primary + "; nothing to do.");
    }

    /** With {@code --from}, pins the epoch, so that a primary that has changed in the meantime is not replaced. */
    @Override
    ObjectNode body() {
        ObjectNode body =
                Json.object().put("target", target).put("epoch", epoch).put("reason", reason);
        return epoch == null && source != null
                ? body.set("epoch", primaryRecord().path("epoch"))
                : body;
    }

    /** Reads the record only once. */
    private JsonNode primaryRecord() {
        if (primaryRecord == null) {
            primaryRecord = session.api().get(isStore() ? ApiPath.of("store") : pathOf("primary"));
        }
        if (!primaryRecord.hasNonNull("primary")) {
            throw new CommandException(ExitCode.REJECTED, owner() + " has no primary that Holdfast manages");
        }
        return primaryRecord;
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
