package dev.holdfast.cli.manifest;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.resource.ResourceKind;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The destructive changes that the server may make for a set of manifests.
 *
 * @param force whether clusters may lose all serving nodes, all routes, listeners or published names
 * @param reason recorded in the journal; the server requires it with {@code force}
 * @param isConfirmed tests the ID of a cluster, application or DR plan
 */
record Overrides(boolean force, Optional<String> reason, Predicate<String> isConfirmed) {

    /** Allows everything, so that a dry run shows the result of any manifest. */
    static final Overrides PREVIEW = new Overrides(true, Optional.of("preview"), _ -> true);

    /** Returns the target of the PUT request for the manifest. */
    ApiPath pathOf(Manifest manifest) {
        ApiPath path = manifest.kind().path(manifest.id());
        boolean isCluster = manifest.kind() == ResourceKind.CLUSTER;
        if (force && (isCluster || manifest.kind() == ResourceKind.NODE)) {
            path = path.with("force", true).with("reason", reason.orElse(null));
        }
        boolean takesConfirmation =
                isCluster || manifest.kind() == ResourceKind.APPLICATION || manifest.kind() == ResourceKind.DR_PLAN;
        return takesConfirmation && isConfirmed.test(manifest.id()) ? path.with("confirm", manifest.id()) : path;
    }
}
