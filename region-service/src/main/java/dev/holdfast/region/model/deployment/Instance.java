package dev.holdfast.region.model.deployment;

import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import java.time.Instant;
import java.util.Objects;

/**
 * A running or planned copy of a release. Each instance is a node of its application's cluster.
 *
 * @param node node ID of the instance
 * @param application application ID
 * @param release number of the deployment that created it
 * @param region region ID
 * @param host host ID
 * @param port port on the host
 * @param state desired state
 * @param since time of the last state change
 * @param unverified whether its agent has never reported that its own process listens on the port
 * @param version revision of the last change to this resource
 */
public record Instance(
        NodeId node,
        ClusterId application,
        long release,
        RegionId region,
        HostId host,
        int port,
        State state,
        Instant since,
        Boolean unverified,
        Revision version) {

    /** The desired state of an instance. */
    public enum State {
        /** The instance should be running. */
        RUNNING,
        /** The instance receives no new requests and runs until its in-flight requests complete. */
        DRAINING,
        /** The instance is being terminated. It is deleted when its host confirms the termination. */
        STOPPING
    }

    public Instance {
        unverified = Objects.requireNonNullElse(unverified, false);
    }

    public Instance asVerified() {
        return new Instance(node, application, release, region, host, port, state, since, false, version);
    }

    public Instance transitionTo(State next, Instant now) {
        return new Instance(node, application, release, region, host, port, next, now, unverified, version);
    }

    public Instance withVersion(Revision newVersion) {
        return new Instance(node, application, release, region, host, port, state, since, unverified, newVersion);
    }
}
