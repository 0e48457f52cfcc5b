package dev.holdfast.cli.deployment;

import static dev.holdfast.cli.output.Json.text;

import dev.holdfast.cli.action.WaitOptions;
import dev.holdfast.cli.action.Work;
import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.output.OutputOptions;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.DryRunOption;
import dev.holdfast.cli.session.Session;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A command that starts or changes a deployment with one request, and can wait for the result. */
abstract class DeploymentChangeCommand implements Runnable {

    @Mixin
    private WaitOptions waitOptions = new WaitOptions();

    @Mixin
    DryRunOption dryRun = new DryRunOption();

    @Mixin
    OutputOptions output = new OutputOptions();

    final Session session;

    DeploymentChangeCommand(Session session) {
        this.session = session;
    }

    abstract boolean isWaiting();

    /** Starts a deployment. */
    final void start(ObjectNode request) {
        JsonNode started = post(ApiPath.of("deployments"), request);
        String subject = "deployment %s of version %s (%s)"
                .formatted(
                        text(started, "id"), text(started, "release/version"), text(started, "rollout/strategy/type"));
        report(started, (dryRun.isEnabled() ? "Would start " : "Started ") + subject, rolloutOf(started));
    }

    /** Aborts a deployment. The result is that of the rollback. */
    final void abort(String id, ObjectNode request) {
        JsonNode aborted = post(ResourceKind.DEPLOYMENT.path(id, "abort"), request);
        report(aborted, "Aborted deployment " + id, Work.ofRollback(session.api(), id));
    }

    final JsonNode post(ApiPath path, ObjectNode request) {
        return session.api().post(path, request, dryRun.isEnabled());
    }

    final Work rolloutOf(JsonNode deployment) {
        return Work.of(session.api(), ResourceKind.DEPLOYMENT, text(deployment, "id"));
    }

    /** Prints what the request has changed, and waits for the work if the user wants that. */
    final void report(JsonNode response, String change, Work work) {
        if (dryRun.isEnabled()) {
            output.print(session.terminal(), response, () -> dryRun.label(change));
        } else if (isWaiting()) {
            session.terminal().note(change + ". Ctrl-C only stops waiting; continue with: " + work.command());
            waitOptions.await(session, work, output);
        } else {
            output.print(session.terminal(), response, () -> change + ". Follow it with: " + work.command());
        }
    }
}
