package dev.holdfast.cli.session;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.output.OutputOptions;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A command that makes a change with one POST request, and has nothing to wait for. */
public abstract class ChangeCommand implements Runnable {

    @Mixin
    private DryRunOption dryRun = new DryRunOption();

    @Mixin
    private OutputOptions output = new OutputOptions();

    protected final Session session;

    protected ChangeCommand(Session session) {
        this.session = session;
    }

    protected abstract ApiPath path();

    /** Returns the body of the request. Null fields are removed. */
    protected ObjectNode body() {
        return Json.object();
    }

    /** Returns one line that states what has changed. */
    protected abstract String report(JsonNode response);

    @Override
    public final void run() {
        JsonNode response = session.api().post(path(), body().removeNulls(), dryRun.isEnabled());
        output.print(session.terminal(), response, () -> dryRun.label(report(response)));
    }
}
