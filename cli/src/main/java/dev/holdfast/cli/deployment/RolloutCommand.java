package dev.holdfast.cli.deployment;

import static dev.holdfast.cli.output.Json.text;

import dev.holdfast.cli.action.DeploymentProgress;
import dev.holdfast.cli.action.Progress;
import dev.holdfast.cli.action.WaitOptions;
import dev.holdfast.cli.action.Work;
import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Column;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.output.OutputOptions;
import dev.holdfast.cli.output.Table;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.ChangeCommand;
import dev.holdfast.cli.session.Converters;
import dev.holdfast.cli.session.Session;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The commands that follow and control the deployments of an application. */
@Command(
        name = RolloutCommand.NAME,
        description = "Follow or control the deployments of an application.",
        synopsisSubcommandLabel = "COMMAND")
public final class RolloutCommand {

    public static final String NAME = "rollout";

    /** Returns the commands to register below this one. */
    public static List<Object> subcommands(Session session) {
        return List.of(
                new Status(session),
                new History(session),
                new Promote(session),
                new Pause(session),
                new Resume(session),
                new Abort(session),
                new UndoCommand(session));
    }

    @Command(name = "status", description = "Show the progress of a deployment, and exit with its result.")
    static final class Status implements Callable<Integer> {

        @Mixin
        private DeploymentSelector selector = new DeploymentSelector();

        @Option(
                names = "--no-wait",
                description = "Show the current state. The exit code is 8 if there is no result yet.")
        private boolean noWait;

        @Mixin
        private WaitOptions waitOptions = new WaitOptions();

        @Mixin
        private OutputOptions output = new OutputOptions();

        private final Session session;

        Status(Session session) {
            this.session = session;
        }

        @Override
        public Integer call() {
            JsonNode deployment = selector.get(session.api());
            if (!noWait) {
                waitOptions.await(
                        session, Work.of(session.api(), ResourceKind.DEPLOYMENT, text(deployment, "id")), output);
                return ExitCode.OK.value();
            }
            Progress progress = DeploymentProgress.of(deployment);
            output.print(session.terminal(), deployment, progress::summary);
            return progress.state().exitCode().value();
        }
    }

    @Command(name = "history", description = "List the deployments of an application, newest first.")
    static final class History implements Runnable {

        private static final String COLUMNS =
                "id release/version state STRATEGY=rollout/strategy/type startedAt startedBy outcome";

        @Parameters(paramLabel = "APPLICATION", description = "ID of the application.")
        private String application = "";

        @Option(
                names = "--limit",
                paramLabel = "N",
                converter = Converters.Limit.class,
                description = "List at most N. Default: 50.")
        private int limit = 50;

        @Mixin
        private OutputOptions output = new OutputOptions();

        private final Session session;

        History(Session session) {
            this.session = session;
        }

        @Override
        public void run() {
            List<JsonNode> items = DeploymentSelector.history(session.api(), application, limit);
            ObjectNode list = Json.object();
            list.putArray("items").addAll(items);
            output.print(
                    session.terminal(),
                    list,
                    () -> Table.of(Column.parse(COLUMNS), items).toString());
        }
    }

    /** An action on an unfinished deployment, after which the user may wait for the result. */
    abstract static class Action extends DeploymentChangeCommand {

        @Mixin
        DeploymentSelector selector = new DeploymentSelector();

        @Option(names = "--reason", paramLabel = "TEXT", description = "Reason, recorded in the journal.")
        private @Nullable String reason;

        @Option(
                names = {"-w", "--wait"},
                description = "Show the progress, and exit with the result.")
        private boolean wait;

        Action(Session session) {
            super(session);
        }

        @Override
        final boolean isWaiting() {
            return wait;
        }

        final ObjectNode body() {
            return Json.object().put("reason", reason).removeNulls();
        }
    }

    @Command(name = "promote", description = "End the current hold, approval, bake or wait for analysis.")
    static final class Promote extends Action {

        @Option(names = "--full", description = "Also skip all later ones. Analysis can still fail the release.")
        private boolean full;

        Promote(Session session) {
            super(session);
        }

        @Override
        public void run() {
            JsonNode promoted = post(selector.pathOf(session.api(), "promote").withFlag("full", full), body());
            report(promoted, "Promoted deployment " + text(promoted, "id"), rolloutOf(promoted));
        }
    }

    @Command(name = "pause", description = "Keep a deployment at its current step.")
    static final class Pause extends ChangeCommand {

        @Mixin
        private DeploymentSelector selector = new DeploymentSelector();

        @Option(names = "--reason", paramLabel = "TEXT", description = "Reason, recorded in the journal.")
        private @Nullable String reason;

        Pause(Session session) {
            super(session);
        }

        @Override
        protected ApiPath path() {
            return selector.pathOf(session.api(), "pause");
        }

        @Override
        protected ObjectNode body() {
            return Json.object().put("reason", reason);
        }

        @Override
        protected String report(JsonNode response) {
            return "Paused deployment " + text(response, "id");
        }
    }

    @Command(name = "resume", description = "Continue a paused or halted deployment.")
    static final class Resume extends Action {

        Resume(Session session) {
            super(session);
        }

        @Override
        public void run() {
            JsonNode resumed = post(selector.pathOf(session.api(), "resume"), body());
            report(resumed, "Resumed deployment " + text(resumed, "id"), rolloutOf(resumed));
        }
    }

    @Command(
            name = "abort",
            description = "Roll back an unfinished deployment. With --wait, succeeds when the traffic has returned.")
    static final class Abort extends Action {

        Abort(Session session) {
            super(session);
        }

        @Override
        public void run() {
            abort(text(selector.get(session.api()), "id"), body());
        }
    }
}
