package dev.holdfast.cli.manifest;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import dev.holdfast.cli.api.ApiClient;
import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Yaml;
import dev.holdfast.cli.resource.Removals;
import dev.holdfast.cli.resource.ResourceKind;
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
     *
     * @throws CommandException with the name of the manifest that failed
     */
    static void submit(
            ApiClient api, List<Manifest> manifests, Overrides overrides, boolean dryRun, Consumer<Change> consumer) {
        boolean previewedCreation = false;
        for (Manifest manifest : manifests) {
            Change change;
            try {
                ApiPath path = manifest.kind().path(manifest.id());
                change = new Change(
                        manifest, api.find(path), api.put(overrides.pathOf(manifest), manifest.declaration(), dryRun));
            } catch (CommandException e) {
                String note = previewedCreation && e.exitCode() != ExitCode.UNAVAILABLE
                        ? "\n  A dry run does not see the resources that earlier manifests would create."
                        : "";
                throw new CommandException(
                        e.exitCode(), manifest.name() + " (" + manifest.source() + "): " + e.getMessage() + note, e);
            }
            previewedCreation |= dryRun && change.before().isEmpty();
            consumer.accept(change);
        }
    }

    /** Compares versions, because the server masks secrets and so a new secret changes nothing else. */
    boolean isUnchanged() {
        return before.filter(resource -> resource.path("version").equals(after.path("version"))
                        && lines(resource).equals(lines(after)))
                .isPresent();
    }

    /** Returns a line such as {@code cluster/db configured}. */
    String summary() {
        return manifest.name() + (before.isEmpty() ? " created" : isUnchanged() ? " unchanged" : " configured");
    }

    /** Returns a line for each part of the declaration that the manifest removes. */
    List<String> removals() {
        ResourceKind kind = manifest.kind();
        return before.map(live -> Removals.between(kind.toManifest(live), kind.toManifest(after)))
                .orElse(List.of());
    }

    /** Returns a unified diff of the declarations. Requires that the resource has changed. */
    String diff() {
        String liveName = "live/" + manifest.name();
        String appliedName = "applied/" + manifest.name();
        List<String> live = before.map(this::lines).orElse(List.of());
        List<String> applied = lines(after);
        if (live.equals(applied)) {
            return "--- " + liveName + "\n+++ " + appliedName + "\nOnly hidden values, such as secrets, differ.";
        }
        return String.join(
                "\n",
                UnifiedDiffUtils.generateUnifiedDiff(
                        liveName, appliedName, live, DiffUtils.diff(live, applied), CONTEXT_LINES));
    }

    private List<String> lines(JsonNode resource) {
        return Yaml.write(manifest.kind().toManifest(resource)).lines().toList();
    }
}
