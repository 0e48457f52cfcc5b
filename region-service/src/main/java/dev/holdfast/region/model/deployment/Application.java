package dev.holdfast.region.model.deployment;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import java.util.List;
import java.util.Optional;

/**
 * An application that runs on the nodes of a cluster. The cluster defines routing and health checks, and deployments
 * create the nodes.
 *
 * @param cluster the cluster, whose ID is also the application's ID
 * @param paused why its instances and pods are left as they are; set by the import of a control-plane snapshot
 * @param version the revision of the last change; {@link Revision#NONE} until it is stored
 */
public record Application(ClusterId cluster, ApplicationSpec settings, Optional<String> paused, Revision version) {

    /** Creates an application that is not paused. */
    public Application(ClusterId cluster, ApplicationSpec settings, Revision version) {
        this(cluster, settings, Optional.empty(), version);
    }

    /** Returns a copy with the instance counts of {@code scales} in regions that use autoscaling. */
    public Application withScales(List<Scale> scales) {
        return new Application(cluster, settings.withScales(scales), paused, version);
    }

    public Application withVersion(Revision newVersion) {
        return new Application(cluster, settings, paused, newVersion);
    }
}
