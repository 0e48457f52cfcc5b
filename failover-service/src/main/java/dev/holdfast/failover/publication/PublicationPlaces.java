package dev.holdfast.failover.publication;

import dev.holdfast.model.state.ClusterState;
import java.util.List;

/** Knows the places where a cluster is to be published. */
public interface PublicationPlaces {

    /** Those that the cluster declares; opens no connection. */
    List<PublicationPlace> of(ClusterState.Members members);
}
