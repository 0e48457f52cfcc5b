package dev.holdfast.cli.manifest;

import dev.holdfast.cli.api.ApiClient;
import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.resource.Removals;
import dev.holdfast.cli.resource.ResourceKind;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Deletes the resources of an owner that its manifests no longer declare. */
record Pruner(Function<ResourceKind, ApiClient> apis, List<Manifest> manifests, Overrides overrides, boolean dryRun) {

    /** The kinds for which the API records an owner. */
    static final Set<ResourceKind> KINDS = Set.of(ResourceKind.REGION, ResourceKind.CLUSTER, ResourceKind.DR_PLAN);

    /** Returns the IDs of the resources to prune. */
    List<String> findObsolete(ResourceKind kind) {
        String owner = overrides.owner().orElseThrow();
        return apis.apply(ResourceKind.REGION)
                .get(ApiPath.of("ownerships").with("owner", owner))
                .path("items")
                .valueStream()
                .filter(item -> Json.text(item, "kind").equals(kind.singular()))
                .map(item -> Json.text(item, "id"))
                .filter(id -> manifests.stream()
                        .noneMatch(manifest ->
                                manifest.kind() == kind && manifest.id().equals(id)))
                .toList();
    }

    /**
     * Deletes a resource, and returns a line for each part that it had. Returns none if it no longer exists.
     *
     * @throws CommandException if a request fails, for example because the resource is in use and not confirmed
     */
    List<String> delete(ResourceKind kind, String id) {
        ApiClient api = apis.apply(kind);
        Optional<JsonNode> live = api.find(kind.path(id));
        if (live.isEmpty()) {
            return List.of();
        }
        boolean confirmed = kind != ResourceKind.REGION
                && (overrides.isConfirmed().test(id) || (kind == ResourceKind.CLUSTER && isRenamed(id, live.get())));
        api.delete(kind.path(id).with("confirm", confirmed ? id : null), dryRun);
        return Removals.ofDeletion(live.get());
    }

    /** A cluster needs no confirmation if it runs nothing, and a new, valid cluster takes over all of its routes. */
    private boolean isRenamed(String id, JsonNode cluster) {
        ApiClient api = apis.apply(ResourceKind.CLUSTER);
        Set<String> routes = routesOf(cluster.path("spec"));
        return !routes.isEmpty()
                && !cluster.path("status").has("primary")
                && api.find(ResourceKind.APPLICATION.path(id)).isEmpty()
                && manifests.stream()
                        .filter(manifest -> manifest.kind() == ResourceKind.CLUSTER
                                && routesOf(manifest.spec()).containsAll(routes))
                        .anyMatch(manifest -> isNewAndValid(api, manifest));
    }

    /** The API reports a conflict, here with the old cluster, only if no field is invalid. */
    private boolean isNewAndValid(ApiClient api, Manifest manifest) {
        if (api.find(manifest.kind().path(manifest.id())).isPresent()) {
            return false;
        }
        try {
            api.put(overrides.pathOf(manifest), manifest.spec(), Optional.empty(), true);
            return true;
        } catch (CommandException e) {
            if (e.exitCode() != ExitCode.REJECTED) {
                throw e;
            }
            return e.status() == HttpURLConnection.HTTP_CONFLICT;
        }
    }

    private static Set<String> routesOf(JsonNode spec) {
        return spec.path("routes")
                .valueStream()
                .map(route ->
                        Json.text(route, "host") + route.path("pathPrefix").asString("/"))
                .collect(Collectors.toSet());
    }
}
