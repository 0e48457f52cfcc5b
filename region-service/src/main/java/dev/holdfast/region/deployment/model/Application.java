package dev.holdfast.region.deployment.model;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import java.util.List;

/**
 * An application that runs on the nodes of a cluster. The cluster defines routing and health checks, and deployments
 * create the nodes.
 *
 * @param cluster the cluster, whose ID is also the application's ID
 * @param version the revision of the last change; {@link Revision#NONE} until it is stored
 */
public record Application(ClusterId cluster, ApplicationSettings settings, Revision version) {

    /** Returns a copy with the instance counts of {@code scales} in regions that use autoscaling. */
    public Application withScales(List<Scale> scales) {
        return new Application(cluster, settings.withScales(scales), version);
    }

    public Application withVersion(Revision newVersion) {
        return new Application(cluster, settings, newVersion);
    }
}
