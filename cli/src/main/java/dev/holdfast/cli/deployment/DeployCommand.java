package dev.holdfast.cli.deployment;

import static dev.holdfast.cli.output.Json.text;

import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.manifest.RequestFile;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.session.Session;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Starts a deployment from a file, from the latest release with some fields replaced, or from an earlier deployment. */
@Command(
        name = "deploy",
        description = "Deploy a release, and wait for the result. It supersedes an unfinished deployment.")
public final class DeployCommand extends DeploymentChangeCommand {

    @Parameters(
            arity = "0..1",
            paramLabel = "APPLICATION",
            description = "ID of the application, unless the file has it.")
    private @Nullable String application;

    @Option(
            names = {"-f", "--filename"},
            paramLabel = "FILE",
            description =
                    "YAML or JSON with `application`, `release` and optionally `rollout`, or - for standard input.")
    private @Nullable Path file;

    @Option(
            names = "--version",
            paramLabel = "VERSION",
            description =
                    "Version of the release. Other fields are those in the file, or else those of the latest deployment.")
    private @Nullable String version;

    @Option(names = "--image", paramLabel = "IMAGE", description = "Container image of the release.")
    private @Nullable String image;

    @Option(names = "--artifact", paramLabel = "URL", description = "Download URL of the release. Requires --sha256.")
    private @Nullable String artifact;

    @Option(names = "--sha256", paramLabel = "DIGEST", description = "SHA-256 digest of the artifact.")
    private @Nullable String sha256;

    @Option(
            names = "--redeploy",
            paramLabel = "ID",
            description = "Deploy the release of this deployment again, with the application's current environment.")
    private @Nullable String redeploy;

    @Mixin
    private StrategyOption strategy = new StrategyOption();

    @Option(names = "--no-wait", description = "Exit as soon as the server has accepted the request.")
    private boolean noWait;

    public DeployCommand(Session session) {
        super(session);
    }

    @Override
    boolean isWaiting() {
        return !noWait;
    }

    @Override
    public void run() {
        boolean changesRelease = version != null || image != null || artifact != null;
        if ((artifact == null) != (sha256 == null)) {
            throw CommandException.usage("--artifact and --sha256 must be used together");
        }
        if (redeploy != null && changesRelease) {
            throw CommandException.usage("--redeploy cannot be combined with --version, --image or --artifact");
        }
        ObjectNode request = readRequest();
        if (redeploy != null) {
            request.put("redeploy", redeploy);
        } else if (changesRelease) {
            changeRelease(request);
        } else if (file == null) {
            throw CommandException.usage("name the release with --filename, --version or --redeploy");
        }
        strategy.applyTo(request, session.api());
        start(request);
    }

    private ObjectNode readRequest() {
        ObjectNode request = file == null
                ? Json.object()
                : RequestFile.read(file, session.environment().input());
        String inFile = text(request, "application");
        if (application != null && !inFile.isEmpty() && !inFile.equals(application)) {
            throw CommandException.usage("the file is for application " + inFile + ", not " + application);
        }
        String id = Objects.requireNonNullElse(application, inFile);
        if (id.isEmpty()) {
            throw CommandException.usage("APPLICATION is required, unless the file has `application`");
        }
        return request.put("application", id);
    }

    private void changeRelease(ObjectNode request) {
        if (!request.hasNonNull("release")) {
            request.set("release", latestRelease(text(request, "application")));
        }
        ObjectNode release = objectIn(request, "release");
        if (version != null) {
            release.put("version", version);
        }
        if (image != null) {
            objectIn(release, "container").put("image", image);
        }
        if (artifact != null) {
            release.putObject("artifact").put("url", artifact).put("sha256", sha256);
        }
    }

    /** Takes the latest release even if it has failed, because that is where the server looks up masked secrets. */
    private JsonNode latestRelease(String id) {
        if (version == null) {
            throw CommandException.usage("--version is required, unless the file has `release`");
        }
        JsonNode latest = DeploymentSelector.history(session.api(), id, 1).stream()
                .findFirst()
                .orElseThrow(() -> CommandException.usage(
                        "application " + id + " has no release to start from; describe the first one with --filename"));
        session.terminal()
                .note("Other fields of the release are those of deployment %s (version %s, %s)."
                        .formatted(text(latest, "id"), text(latest, "release/version"), text(latest, "state")));
        return latest.path("release");
    }

    /**
     * Returns a field of the request, which is created if it is absent.
     *
     * @throws CommandException if it is not an object
     */
    static ObjectNode objectIn(ObjectNode parent, String field) {
        if (parent.hasNonNull(field) && !parent.path(field).isObject()) {
            throw CommandException.usage("`" + field + "` must be an object");
        }
        return parent.withObjectProperty(field);
    }
}
