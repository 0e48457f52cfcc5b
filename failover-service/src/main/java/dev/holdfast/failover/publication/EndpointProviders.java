package dev.holdfast.failover.publication;

import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import java.util.List;

/** Resolves the endpoint providers of a cluster. */
public interface EndpointProviders {

    /** Returns the providers that the cluster declares, without opening connections. */
    List<EndpointProvider> of(ClusterSnapshot snapshot);
}
