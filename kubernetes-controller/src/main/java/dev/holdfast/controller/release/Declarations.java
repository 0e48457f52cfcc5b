package dev.holdfast.controller.release;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.manifest.AppliedConditions;
import dev.holdfast.cli.output.Json;
import dev.holdfast.controller.api.HoldfastApi;
import dev.holdfast.controller.api.Progress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Declares the manifests of a release to Holdfast, and finds out when nodes and clusters may go. */
final class Declarations {

    private static final Logger log = LoggerFactory.getLogger(Declarations.class);

    /** A switchover that is aborted, for example by a hook, must not interrupt clients again and again. */
    private static final Duration SWITCHOVER_INTERVAL = Duration.ofMinutes(1);

    private final HoldfastApi api;
    private final InstantSource clock;
    private final Map<String, Instant> switchovers = new HashMap<>();

    Declarations(HoldfastApi api, InstantSource clock) {
        this.api = api;
        this.clock = clock;
    }

    /** Applies all manifests and prunes, or changes nothing if a dry run rejects any part of that. */
    Progress declare(DesiredState desired, Inventory inventory) {
        Release release = desired.release();
        if (release.manifests().isEmpty() || inventory.isDeclared(desired)) {
            return Progress.DONE;
        }
        List<String> options = new ArrayList<>(
                List.of("--prune", "--owner=" + release.settings().owner()));
        if (release.settings().takeOwnership()) {
            options.add("--take-ownership");
        }
        inventory.confirmedRemovals().forEach(id -> options.add("--allow-removals=" + id));
        String manifests = release.manifests().get();
        return api.apply(manifests, desired.secrets(), options, true)
                .then(() -> forEachDatabase(release, this::prepareRemovalOfNodes))
                .then(() -> {
                    inventory.recordDeclared("");
                    return api.apply(manifests, desired.secrets(), options, false);
                })
                .then(() -> {
                    inventory.recordDeclared(desired.digest());
                    return Progress.DONE;
                });
    }

    /**
     * Waits until no commit depends on a node that the release has removed.
     *
     * @param stopped the clusters without pods, whose quorum cannot change until they have some
     */
    Progress awaitRemovalOfNodes(Release release, List<String> stopped) {
        return forEachDatabase(
                release,
                database -> stopped.contains(database.id())
                                || database.removedMembers().isEmpty()
                        ? Progress.DONE
                        : Progress.waiting(database.removedMembers() + " must leave the synchronous quorum"));
    }

    /** Requires positive evidence that the API no longer has the cluster. */
    Progress awaitRemovalOfCluster(String id) {
        return api.region().find(ApiPath.of("clusters", id)).isEmpty()
                ? Progress.DONE
                : Progress.failed(
                        "cluster/" + id + " has another owner, and still needs its pods; delete it through the API");
    }

    /**
     * Waits until the clusters report that their declarations are in effect.
     *
     * @param arePodsReady whether all pods are updated and ready
     */
    Progress awaitEffect(Release release, boolean arePodsReady) {
        Progress progress = Progress.DONE;
        for (JsonNode manifest : release.clusters()) {
            String id = Json.text(manifest, "id");
            progress = progress.and(effectOf(api.region().get(ApiPath.of("clusters", id)), arePodsReady)
                    .about("cluster/" + id));
        }
        return progress;
    }

    private static Progress effectOf(JsonNode cluster, boolean arePodsReady) {
        try {
            List<String> unmet =
                    AppliedConditions.findUnmet(cluster, cluster.path("version").asLong());
            // Only a new image or parameter can resolve such an error, and none is left to take effect.
            if (arePodsReady && unmet.size() == 1 && AppliedConditions.isFailing(cluster)) {
                return Progress.failed(unmet.getFirst());
            }
            return unmet.isEmpty() ? Progress.DONE : Progress.waiting(String.join("; ", unmet));
        } catch (CommandException e) {
            return Progress.failed(e.getMessage());
        }
    }

    /** Moves the primary to a node that remains, and waits until that node would have a standby. */
    private Progress prepareRemovalOfNodes(Database database) {
        if (database.removedMembers().isEmpty()) {
            return Progress.DONE;
        }
        if (database.nodes().size() > 1 && countUsable(database) < 2) {
            return Progress.waiting(
                    "commits would block without " + database.removedMembers() + "; restore another standby");
        }
        return database.nodes().contains(database.primary()) ? Progress.DONE : switchOver(database);
    }

    /** A standby in the primary's failure domain is not in the quorum, but joins it if no other remains. */
    private long countUsable(Database database) {
        return database.nodes().stream()
                .filter(node -> database.members().contains(node)
                        || api.region()
                                .find(ApiPath.of("nodes", node))
                                .filter(found ->
                                        Json.text(found, "status/health").equals("HEALTHY"))
                                .isPresent())
                .count();
    }

    private Progress switchOver(Database database) {
        String reason = database.primary() + " is the primary, and is removed only after a switchover";
        if (clock.instant()
                .isBefore(switchovers.getOrDefault(database.id(), Instant.MIN).plus(SWITCHOVER_INTERVAL))) {
            return Progress.waiting(reason);
        }
        ApiPath path = ApiPath.of("clusters", database.id(), "switchover");
        Progress rejection = Progress.waiting("no node remains");
        for (String target : database.nodes()) {
            ObjectNode request =
                    Json.object().put("target", target).put("reason", "the release removes " + database.primary());
            rejection = Progress.of(() -> {
                // Unlike a rejected request, a dry run is not journaled.
                api.failover().post(path, request, true);
                api.failover().post(path, request, false);
                return Progress.DONE;
            });
            if (rejection.isDone()) {
                log.info(
                        "Switching cluster {} over to {}, because {} is removed",
                        database.id(),
                        target,
                        database.primary());
                switchovers.put(database.id(), clock.instant());
                return Progress.waiting(reason);
            }
        }
        return rejection.about(reason);
    }

    /**
     * A PostgreSQL cluster that has a primary.
     *
     * @param nodes the nodes that the release declares
     * @param members the primary and its synchronous standbys
     */
    private record Database(String id, List<String> nodes, String primary, Set<String> members) {

        List<String> removedMembers() {
            return members.stream().filter(member -> !nodes.contains(member)).toList();
        }
    }

    private Progress forEachDatabase(Release release, Function<Database, Progress> step) {
        Progress progress = Progress.DONE;
        for (JsonNode manifest : release.clusters()) {
            progress = progress.and(findDatabase(manifest)
                    .map(step)
                    .orElse(Progress.DONE)
                    .about("cluster/" + Json.text(manifest, "id")));
        }
        return progress;
    }

    private Optional<Database> findDatabase(JsonNode manifest) {
        if (!Json.text(manifest, "spec/type").equals("POSTGRESQL")) {
            return Optional.empty();
        }
        String id = Json.text(manifest, "id");
        List<String> nodes = manifest.at("/spec/nodes")
                .valueStream()
                .map(node -> Json.text(node, "id"))
                .toList();
        return api.findPrimary(id).map(view -> {
            Set<String> members = new TreeSet<>(Set.of(Json.text(view, "primary")));
            Stream.of("/guaranteed/standbys", "/desired/standbys")
                    .flatMap(quorum -> view.at(quorum).valueStream())
                    .forEach(standby -> members.add(standby.asString()));
            return new Database(id, nodes, Json.text(view, "primary"), members);
        });
    }
}
