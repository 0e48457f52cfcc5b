package dev.holdfast.cli.deployment;

import static dev.holdfast.cli.output.Json.text;

import dev.holdfast.cli.action.DeploymentProgress;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.session.Session;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Returns an application to the release that it ran before its latest deployment, or to a named one. */
@Command(
        name = "undo",
        description =
                "Return to the previous release and its environment, and wait for the result. Aborts an unfinished deployment, and leaves one that has rolled back.")
final class UndoCommand extends DeploymentChangeCommand {

    /** How far back the previous release is searched. */
    private static final int RECENT_DEPLOYMENTS = 100;

    @Mixin
    private DeploymentSelector selector = new DeploymentSelector();

    @Option(
            names = "--to",
            paramLabel = "ID",
            description = "Return to this deployment. Default: the last one that succeeded before the latest.")
    private @Nullable String target;

    @Mixin
    private StrategyOption strategy = new StrategyOption();

    @Option(names = "--no-wait", description = "Exit as soon as the server has accepted the request.")
    private boolean noWait;

    UndoCommand(Session session) {
        super(session);
    }

    @Override
    boolean isWaiting() {
        return !noWait;
    }

    @Override
    public void run() {
        String id = text(selector.get(session.api()), "id");
        List<JsonNode> history = DeploymentSelector.history(session.api(), selector.application(), RECENT_DEPLOYMENTS);
        JsonNode latest = history.stream()
                .findFirst()
                .filter(first -> text(first, "id").equals(id))
                .orElseThrow(() -> rejected("deployment " + id + " is no longer the latest"));
        if (target != null) {
            revertTo(target);
        } else if (latest.path("regions").valueStream().noneMatch(region -> region.hasNonNull("previousRelease"))) {
            throw rejected("no release ran before deployment " + id);
        } else if (DeploymentProgress.isRolledBack(latest)) {
            // Going back further would make `deploy || undo` discard a good release.
            output.print(
                    session.terminal(),
                    latest,
                    () -> dryRun.label("Deployment " + id + " has already rolled back; nothing was changed"));
        } else if (!latest.hasNonNull("endedAt")) {
            // Faster than another deployment, because the previous instances may still be running.
            abort(id, Json.object());
        } else {
            revertTo(history.stream()
                    .skip(1)
                    .filter(earlier -> text(earlier, "state").equals("SUCCEEDED"))
                    .map(earlier -> text(earlier, "id"))
                    .findFirst()
                    .orElseThrow(() ->
                            rejected("no recent deployment before " + id + " has succeeded; name one with --to")));
        }
    }

    private void revertTo(String deployment) {
        ObjectNode request =
                Json.object().put("application", selector.application()).put("revertTo", deployment);
        strategy.applyTo(request, session.api());
        start(request);
    }

    private CommandException rejected(String reason) {
        return new CommandException(
                ExitCode.REJECTED, reason + "; see `holdfast rollout history " + selector.application() + "`");
    }
}
