package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.output.Description;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.output.OutputOptions;
import dev.holdfast.cli.output.Terminal;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.DryRunOption;
import dev.holdfast.cli.session.Session;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A command that starts work with one request. It previews the work, starts it, or also waits for it. */
abstract class StartCommand implements Runnable {

    @Option(
            names = {"-w", "--wait"},
            description = "Show the progress, and exit when the work has ended.")
    private boolean wait;

    @Mixin
    private WaitOptions waitOptions = new WaitOptions();

    @Mixin
    private DryRunOption dryRun = new DryRunOption();

    @Mixin
    private OutputOptions output = new OutputOptions();

    final Session session;

    StartCommand(Session session) {
        this.session = session;
    }

    abstract ApiPath path();

    /** Returns the body of the request. Null fields are removed. */
    abstract ObjectNode body();

    /** Returns what the command does, such as "a backup of cluster db". */
    abstract String subject();

    /** Returns why there is nothing to do, if the command would find its goal already reached. */
    Optional<String> findReasonToSkip() {
        return Optional.empty();
    }

    /** Sends the request, by default as a POST, and returns the response. */
    JsonNode send(ObjectNode body, boolean dryRun) {
        return session.api().post(path(), body, dryRun);
    }

    /** Returns the work that has started. By default, the response is an operation. */
    Work work(JsonNode response) {
        return Work.of(session.api(), ResourceKind.OPERATION, Json.text(response, "id"));
    }

    /** Returns the part of a dry run's response that shows what would happen. By default, an operation's steps. */
    JsonNode preview(JsonNode response) {
        ObjectNode preview = select(response, "parameters", "steps");
        preview.path("steps").forEach(step -> step.asObject().retain("id", "kind", "node"));
        return preview;
    }

    /** Returns the report for a request that is not awaited. */
    String acceptance(JsonNode response) {
        return "Started " + subject() + ". Follow it with: " + work(response).command();
    }

    final boolean isWaiting() {
        return wait;
    }

    /** Returns a copy of an object with only these fields. */
    static ObjectNode select(JsonNode object, String... fields) {
        return object.asObject().deepCopy().retain(fields);
    }

    @Override
    public final void run() {
        Optional<String> skipped = findReasonToSkip();
        if (skipped.isPresent()) {
            session.terminal().note(skipped.get());
            return;
        }
        ObjectNode body = body();
        body.valueStream()
                .filter(JsonNode::isObject)
                .forEach(nested -> nested.asObject().removeNulls());
        JsonNode response = send(body.removeNulls(), dryRun.isEnabled());
        Terminal terminal = session.terminal();
        response.path("warnings").forEach(warning -> terminal.note("warning: " + warning.asString()));
        if (dryRun.isEnabled()) {
            output.print(
                    terminal,
                    response,
                    () -> ("Would start " + subject() + " (dry run)\n" + Description.of(preview(response))).strip());
        } else if (wait) {
            Work work = work(response);
            terminal.note("Started " + subject() + ". Ctrl-C only stops waiting; continue with: " + work.command());
            waitOptions.await(session, work, output);
        } else {
            output.print(terminal, response, () -> acceptance(response));
        }
    }
}
