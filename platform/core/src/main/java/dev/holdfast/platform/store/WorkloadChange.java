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

/** The part of a {@link StateChange} that covers applications and their placement. The same rules apply. */
public interface WorkloadChange extends WorkloadView {

    /** Stores the host. Its region must exist. */
    Host put(Host host);

    /** Deletes the host, if it exists. The host must have no instances. */
    void delete(HostId host);

    /** Stores the application. Its cluster must exist; deleting the cluster deletes the application. */
    Application put(Application application);

    /** Deletes the application and its deployments, if it exists. Its instances must be deleted separately. */
    void delete(ClusterId application);

    /** Stores the deployment. Its application must exist. */
    Deployment put(Deployment deployment);

    /** Stores the scale. Its application must exist; deleting the application deletes the scale. */
    Scale put(Scale scale);

    /** Stores the instance. Its host must exist and must have no other instance on the same port. */
    Instance put(Instance instance);

    PodSet put(PodSet pods);

    /** Deletes the pod set, if it exists. */
    void delete(PodSet pods);

    /** Deletes the instance, if it exists. */
    void deleteInstance(NodeId node);
}
