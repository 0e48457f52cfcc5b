package dev.holdfast.platform.store;

import dev.holdfast.model.deployment.Application;
import dev.holdfast.model.deployment.Deployment;
import dev.holdfast.model.deployment.Host;
import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.deployment.Instance;
import dev.holdfast.model.deployment.PodSet;
import dev.holdfast.model.deployment.Scale;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;

/** The part of a {@link StateChange} that is about applications and where they run; what that promises holds here too. */
public interface WorkloadChange extends WorkloadView {

    /** Its region must exist. */
    Host put(Host host);

    /** Deletes the host if it is there. It must have no instances. */
    void delete(HostId host);

    /** Its cluster must exist; it is deleted with it. */
    Application put(Application application);

    /** Deletes the application with its deployments if it is there. Its instances stay until they are deleted themselves. */
    void delete(ClusterId application);

    /** Its application must exist. */
    Deployment put(Deployment deployment);

    /** Its application must exist; it is deleted with it. */
    Scale put(Scale scale);

    /** Its host must exist, and have no other instance on that port. */
    Instance put(Instance instance);

    PodSet put(PodSet pods);

    /** Deletes it if it is there. */
    void delete(PodSet pods);

    /** Deletes the instance if it is there. */
    void deleteInstance(NodeId node);
}
