package dev.holdfast.cli.manifest;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.resource.ResourceKind;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The destructive changes that the server may make for a set of manifests, and the owner that it records for them.
 *
 * @param isForced tests whether the cluster or node with an ID may lose all serving nodes, all routes, listeners or
 *     published names
 * @param reason recorded in the journal; the server requires it for a forced change
 * @param isConfirmed tests the ID of a cluster, application or DR plan
 * @param takeOwnership whether {@code owner} replaces another owner
 */
record Overrides(
        Predicate<String> isForced,
        Optional<String> reason,
        Predicate<String> isConfirmed,
        Optional<String> owner,
        boolean takeOwnership) {

    /** Allows everything, so that a dry run shows the result of any manifest. */
    static final Overrides PREVIEW =
            new Overrides(_ -> true, Optional.of("preview"), _ -> true, Optional.empty(), false);

    /** Returns the target of the PUT request for the manifest. */
    ApiPath pathOf(Manifest manifest) {
        ApiPath path = manifest.kind().path(manifest.id());
        boolean isCluster = manifest.kind() == ResourceKind.CLUSTER;
        if (isForced.test(manifest.id()) && (isCluster || manifest.kind() == ResourceKind.NODE)) {
            path = path.with("force", true).with("reason", reason.orElse(null));
        }
        if (owner.isPresent() && Pruner.KINDS.contains(manifest.kind())) {
            path = path.with("owner", owner.get()).withFlag("takeOwnership", takeOwnership);
        }
        boolean takesConfirmation =
                isCluster || manifest.kind() == ResourceKind.APPLICATION || manifest.kind() == ResourceKind.DR_PLAN;
        return takesConfirmation && isConfirmed.test(manifest.id()) ? path.with("confirm", manifest.id()) : path;
    }
}
