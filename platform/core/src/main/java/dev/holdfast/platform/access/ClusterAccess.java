package dev.holdfast.platform.access;

import dev.holdfast.api.access.ClusterSelection;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;

/** The clusters that the current request may read or change. Immutable, so it can outlive the request's thread. */
public record ClusterAccess(ClusterSelection selection) {

    public static final ClusterAccess ALL = new ClusterAccess(ClusterSelection.ALL);

    static final String ATTRIBUTE = ClusterAccess.class.getName();

    /** Returns the access of the current request. A thread that serves no request acts for Holdfast itself. */
    public static ClusterAccess current() {
        RequestAttributes request = RequestContextHolder.getRequestAttributes();
        return request != null
                        && request.getAttribute(ATTRIBUTE, RequestAttributes.SCOPE_REQUEST)
                                instanceof ClusterAccess access
                ? access
                : ALL;
    }

    public boolean isLimited() {
        return !selection.all();
    }

    public boolean allows(Cluster cluster) {
        return selection.includes(cluster);
    }

    /** Returns a test for the cluster of a resource. With limited access, it fails for a resource without a cluster. */
    public Predicate<Optional<ClusterId>> filter(StateView view) {
        if (!isLimited()) {
            return _ -> true;
        }
        Set<ClusterId> allowed =
                view.clusters().stream().filter(this::allows).map(Cluster::id).collect(Collectors.toSet());
        return cluster -> cluster.filter(allowed::contains).isPresent();
    }

    /** @throws ProblemException with {@code forbidden} if access is limited, and the cluster is not an allowed one */
    public void require(StateView view, ClusterId id) {
        if (isLimited() && view.cluster(id).filter(this::allows).isEmpty()) {
            throw selection.denial("cluster " + id);
        }
    }

    /** Like {@link #require(StateView, ClusterId)}, outside a transaction. */
    public void require(ClusterStateStore store, ClusterId id) {
        if (isLimited()) {
            store.read(view -> {
                require(view, id);
                return id;
            });
        }
    }

    /**
     * Runs a query that can select one cluster. With limited access, runs it for each allowed cluster that matches.
     *
     * @param query returns its results by descending revision
     * @return all results, by descending revision
     */
    public <T> List<T> merge(
            StateView view,
            Optional<ClusterId> requested,
            Function<Optional<ClusterId>, List<T>> query,
            Function<T, Revision> revision) {
        if (!isLimited()) {
            return query.apply(requested);
        }
        return view.clusters().stream()
                .filter(cluster ->
                        allows(cluster) && requested.map(cluster.id()::equals).orElse(true))
                .flatMap(cluster -> query.apply(Optional.of(cluster.id())).stream())
                .sorted(Comparator.comparing(revision).reversed())
                .toList();
    }
}
