package dev.holdfast.cli.manifest;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import dev.holdfast.cli.api.ApiClient;
import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.output.Yaml;
import dev.holdfast.cli.resource.Removals;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/**
 * The effect of a manifest. Both states come from the server, so they include defaults and have their secrets masked.
 *
 * @param before the resource before the change; empty if it did not exist
 */
record Change(Manifest manifest, Optional<JsonNode> before, JsonNode after) {

    private static final int CONTEXT_LINES = 3;

    /**
     * Sends manifests to the server in order, and passes each change to {@code consumer}. Stops at the first error.
     * A manifest with a stale version is only previewed; see {@link #conflict}.
     *
     * @throws CommandException with the name of the manifest that failed
     */
    static void submit(
            ApiClient api, List<Manifest> manifests, Overrides overrides, boolean dryRun, Consumer<Change> consumer) {
        boolean previewedCreation = false;
        for (Manifest manifest : manifests) {
            Change change;
            try {
                change = submit(api, manifest, overrides, dryRun);
            } catch (CommandException e) {
                throw failure(manifest, e, previewedCreation);
            }
            previewedCreation |= dryRun && change.before().isEmpty();
            consumer.accept(change);
        }
    }

    /** Adds the name of the manifest to an error. */
    static CommandException failure(Manifest manifest, CommandException cause, boolean previewedCreation) {
        String note = previewedCreation && cause.exitCode() != ExitCode.UNAVAILABLE
                ? "\n  A dry run does not see the changes that would precede this one."
                : "";
        return new CommandException(
                cause.exitCode(),
                manifest.name() + " (" + manifest.source() + "): " + cause.getMessage() + note,
                cause);
    }

    /**
     * Sends one manifest to the server.
     *
     * @throws CommandException if the request fails
     */
    static Change submit(ApiClient api, Manifest manifest, Overrides overrides, boolean dryRun) {
        Optional<JsonNode> before = api.find(manifest.kind().path(manifest.id()));
        // If the resource does not exist, there is no later change to protect.
        Optional<Long> expected = before.flatMap(_ -> manifest.version());
        ApiPath target = overrides.pathOf(manifest);
        JsonNode after = isStale(manifest, before)
                ? api.put(target, manifest.spec(), Optional.empty(), true)
                : api.put(target, manifest.spec(), expected, dryRun);
        return new Change(manifest, before, after);
    }

    private static boolean isStale(Manifest manifest, Optional<JsonNode> live) {
        return manifest.version().isPresent()
                && live.isPresent()
                && live.get().path("version").asLong() != manifest.version().get();
    }

    /** Returns why the manifest must not be applied: it would overwrite changes that were made after its version. */
    Optional<String> conflict() {
        if (!isStale(manifest, before) || isUnchanged()) {
            return Optional.empty();
        }
        return before.map(
                live -> ("%s (%s) has changed since version %d and is now at version %s. Get it again and repeat"
                                + " your edit, or remove `version` to overwrite the change.")
                        .formatted(
                                manifest.name(),
                                manifest.source(),
                                manifest.version().orElseThrow(),
                                Json.text(live, "version")));
    }

    /** Also compares versions, because the server masks secrets and so a new secret changes nothing else. */
    boolean isUnchanged() {
        return before.filter(resource -> resource.path("version").equals(after.path("version"))
                        && resource.path("spec").equals(after.path("spec")))
                .isPresent();
    }

    /** Returns a line such as {@code cluster/db configured}. */
    String summary() {
        return manifest.name() + (before.isEmpty() ? " created" : isUnchanged() ? " unchanged" : " configured");
    }

    /** Returns a line for each part of the spec that the manifest removes. */
    List<String> removals() {
        return before.map(live -> Removals.between(live.path("spec"), after.path("spec")))
                .orElse(List.of());
    }

    /** Returns a unified diff of the specs. Requires that the resource has changed. */
    String diff() {
        String liveName = "live/" + manifest.name();
        String appliedName = "applied/" + manifest.name();
        List<String> live = before.map(Change::lines).orElse(List.of());
        List<String> applied = lines(after);
        if (live.equals(applied)) {
            return "--- " + liveName + "\n+++ " + appliedName + "\nOnly hidden values, such as secrets, differ.";
        }
        return String.join(
                "\n",
                UnifiedDiffUtils.generateUnifiedDiff(
                        liveName, appliedName, live, DiffUtils.diff(live, applied), CONTEXT_LINES));
    }

    private static List<String> lines(JsonNode resource) {
        return Yaml.write(resource.path("spec")).lines().toList();
    }
}
