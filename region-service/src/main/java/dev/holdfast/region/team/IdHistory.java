package dev.holdfast.region.team;

import dev.holdfast.api.access.ClusterSelection;
import dev.holdfast.api.access.Grant;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.platform.store.ResourceType;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Who has used the ID of a PostgreSQL cluster. The token for its agents depends only on the ID, and arrives at any agent
 * address that a team declares. This record outlives the cluster, so that the ID does not pass to another team unnoticed.
 *
 * @param teams the cluster labels of each grant that has changed the cluster, and so may know that token
 * @param deletedWith the labels that the cluster had when it was last deleted. Its agents and backups may still exist
 */
public record IdHistory(
        ClusterId cluster,
        List<Map<String, String>> teams,
        Optional<Map<String, String>> deletedWith,
        Revision version) {

    public static final ResourceType<IdHistory> TYPE = ResourceType.of(
            "id-history",
            IdHistory.class,
            history -> List.of(history.cluster()),
            IdHistory::version,
            (history, version) -> new IdHistory(history.cluster(), history.teams(), history.deletedWith(), version));

    public IdHistory {
        teams = List.copyOf(teams);
    }

    /** Returns the stored history, or an empty one. */
    public static IdHistory of(StateView view, ClusterId cluster) {
        return view.resource(TYPE, cluster).orElse(new IdHistory(cluster, List.of(), Optional.empty(), Revision.NONE));
    }

    /**
     * Returns the effects of the declaration that an administrator must confirm, each as a phrase.
     *
     * @throws ProblemException with {@code forbidden} if access is limited, and another team has used the ID
     */
    public List<String> check(ClusterSelection access, ClusterSpec declared) {
        if (!declared.hasAgents()) {
            return List.of();
        }
        List<String> effects = teams.stream()
                .filter(team -> !selects(team, declared))
                .map(team -> "takes the ID from the team " + new TreeMap<>(team)
                        + ", which can command the cluster's agents until the service token has been rotated twice")
                .toList();
        if (!access.all()
                && (!effects.isEmpty() || !deletedWith.map(access::includes).orElse(true))) {
            throw ProblemException.ofField(
                    ProblemCode.FORBIDDEN,
                    "id",
                    "has been used by another team; choose another, or ask an administrator to declare it");
        }
        return effects;
    }

    /** Records a change of the cluster or its nodes, which has passed {@link #check}. */
    public void recordChange(StateChange change, ClusterSelection access, ClusterSpec declared) {
        if (!declared.hasAgents()) {
            return;
        }
        List<Map<String, String>> known = Stream.concat(
                        teams.stream(), access.grants().stream().map(Grant::clusterLabels))
                .filter(team -> selects(team, declared))
                .distinct()
                .toList();
        if (!known.equals(teams) || deletedWith.isPresent()) {
            change.put(TYPE, new IdHistory(cluster, known, Optional.empty(), version));
        }
    }

    public void recordDeletion(StateChange change, Cluster deleted) {
        if (deleted.spec().hasAgents()) {
            change.put(
                    TYPE,
                    new IdHistory(cluster, teams, Optional.of(deleted.spec().labels()), version));
        }
    }

    private static boolean selects(Map<String, String> team, ClusterSpec cluster) {
        return cluster.labels().entrySet().containsAll(team.entrySet());
    }
}
