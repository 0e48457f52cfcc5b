package dev.holdfast.api.access;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.topology.Cluster;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The clusters that a caller may access.
 *
 * @param all whether access is unlimited, and so includes resources that belong to no cluster
 */
public record ClusterSelection(boolean all, List<Grant> grants) {

    public static final ClusterSelection ALL = new ClusterSelection(true, List.of());
    public static final ClusterSelection NONE = new ClusterSelection(false, List.of());

    public boolean selectsNothing() {
        return !all && grants.isEmpty();
    }

    public boolean includes(Cluster cluster) {
        return includes(cluster.spec().labels());
    }

    /** Returns whether a cluster with these labels is selected. */
    public boolean includes(Map<String, String> labels) {
        return all || grants.stream().anyMatch(grant -> grant.selects(labels));
    }

    /** Returns the error for a resource that is not selected. It does not tell whether the resource exists. */
    public ProblemException denial(String resource) {
        return new ProblemException(
                ProblemCode.FORBIDDEN,
                "For this request, the token is limited to clusters with the labels %s. That excludes %s."
                        .formatted(
                                grants.stream()
                                        .map(grant -> new TreeMap<>(grant.clusterLabels()).toString())
                                        .distinct()
                                        .collect(Collectors.joining(" or ")),
                                resource));
    }
}
