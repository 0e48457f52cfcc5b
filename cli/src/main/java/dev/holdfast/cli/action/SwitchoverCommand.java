package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.session.Session;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Starts or schedules a switchover. */
@Command(
        name = "switchover",
        description = "Shut the primary down cleanly, and promote a standby that has all of its WAL.")
public final class SwitchoverCommand extends PromotionCommand {

    @Option(names = "--at", paramLabel = "TIME", description = "Schedule the switchover for this time.")
    private @Nullable Instant at;

    @Option(
            names = "--force",
            description = "Proceed even if failover slots are lost. Requires --reason and the admin scope.")
    private boolean force;

    public SwitchoverCommand(Session session) {
        super(session);
    }

    @Override
    ApiPath path() {
        return pathOf("switchover").withFlag("force", force);
    }

    @Override
    ObjectNode body() {
        if (at == null) {
            return super.body();
        }
        if (isWaiting()) {
            throw CommandException.usage("--at and --wait are mutually exclusive");
        }
        return super.body().put("at", at.toString());
    }

    @Override
    String subject() {
        return "a switchover of " + owner() + (at == null ? "" : " at " + at);
    }

    @Override
    String acceptance(JsonNode response) {
        return at == null ? super.acceptance(response) : "Scheduled " + subject();
    }
}
