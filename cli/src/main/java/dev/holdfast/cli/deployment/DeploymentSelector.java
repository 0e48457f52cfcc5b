package dev.holdfast.cli.deployment;

import static dev.holdfast.cli.output.Json.text;

import dev.holdfast.cli.api.ApiClient;
import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.resource.ResourceKind;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The arguments that select the latest deployment of an application, or a particular one. */
final class DeploymentSelector {

    @Parameters(index = "0", paramLabel = "APPLICATION", description = "ID of the application.")
    private String application = "";

    @Option(
            names = "--deployment",
            paramLabel = "ID",
            description = "The deployment that is meant, even if a later one has started. Default: the latest.")
    private @Nullable String deployment;

    /** Returns at most {@code limit} deployments of the application, newest first. */
    static List<JsonNode> history(ApiClient api, String application, int limit) {
        // The API would take an empty parameter as absent, and list the deployments of all applications.
        if (application.isBlank()) {
            throw CommandException.usage("APPLICATION must not be empty");
        }
        return api.list(ApiPath.of("deployments").with("application", application), limit);
    }

    String application() {
        return application;
    }

    /**
     * Returns the selected deployment.
     *
     * @throws CommandException if there is none, or it belongs to another application
     */
    JsonNode get(ApiClient api) {
        if (deployment == null) {
            return history(api, application, 1).stream()
                    .findFirst()
                    .orElseThrow(() -> new CommandException(
                            ExitCode.NOT_FOUND, "application " + application + " has no deployment"));
        }
        JsonNode found = api.get(ResourceKind.DEPLOYMENT.path(deployment));
        if (!text(found, "application").equals(application)) {
            throw CommandException.usage("deployment %s belongs to application %s, not %s"
                    .formatted(deployment, text(found, "application"), application));
        }
        return found;
    }

    /** Returns the path of an action on the selected deployment. */
    ApiPath pathOf(ApiClient api, String action) {
        return ResourceKind.DEPLOYMENT.path(text(get(api), "id"), action);
    }
}
