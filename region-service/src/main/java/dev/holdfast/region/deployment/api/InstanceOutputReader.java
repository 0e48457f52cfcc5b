package dev.holdfast.region.deployment.api;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.platform.client.CallFailures;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.region.deployment.host.HostAgentClients;
import dev.holdfast.region.model.deployment.Host;
import dev.holdfast.region.model.deployment.Instance;
import dev.holdfast.region.store.RegionResources;
import dev.holdfast.region.store.Workloads;
import java.util.List;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClientException;

/** Fetches the output of instances from their host agents. */
@Component
record InstanceOutputReader(ClusterStateStore store, HostAgentClients clients) {

    /** Returns the last lines of output, oldest first. */
    List<String> tail(ClusterId application, NodeId instance, int lines) {
        Host host = store.read(view -> findHost(view, application, instance));
        try {
            return clients.clientFor(host).output(instance, lines);
        } catch (RestClientException e) {
            throw new ProblemException(
                    ProblemCode.SERVICE_UNAVAILABLE,
                    "Failed to fetch the instance output from host " + host.id() + ": " + CallFailures.describe(e));
        }
    }

    private static Host findHost(StateView view, ClusterId application, NodeId instance) {
        return Workloads.instancesOf(view, application).stream()
                .filter(own -> own.node().equals(instance))
                .map(Instance::host)
                .flatMap(host -> view.resource(RegionResources.HOST, host).stream())
                .findFirst()
                .orElseThrow(() -> new ProblemException(
                        ProblemCode.NODE_NOT_FOUND,
                        ("No host runs instance %s of application %s; `holdfast describe application %s` lists its"
                                        + " instances. For pods, use kubectl logs.")
                                .formatted(instance, application, application)));
    }
}
