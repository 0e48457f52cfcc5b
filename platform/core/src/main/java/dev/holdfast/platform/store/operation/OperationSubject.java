package dev.holdfast.platform.store.operation;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import java.util.Optional;

/**
 * The resource that an operation acts on. It may be deleted before the operation is.
 *
 * @param kind the kind of resource, such as {@code cluster}
 * @param node the affected node, if the subject is a cluster and only one of its nodes is affected
 */
public record OperationSubject(String kind, String name, Optional<NodeId> node) {

    public static final String CLUSTER = "cluster";

    public static OperationSubject of(ClusterId cluster, Optional<NodeId> node) {
        return new OperationSubject(CLUSTER, cluster.value(), node);
    }

    /** Returns the cluster, or empty if the subject is another kind of resource. */
    public Optional<ClusterId> cluster() {
        return kind.equals(CLUSTER) ? Optional.of(new ClusterId(name)) : Optional.empty();
    }
}
