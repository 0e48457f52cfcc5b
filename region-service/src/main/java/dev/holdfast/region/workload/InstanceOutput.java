package dev.holdfast.region.workload;

import dev.holdfast.api.host.HostApi;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.client.CallFailures;
import dev.holdfast.client.CallHeaders;
import dev.holdfast.model.deployment.Host;
import dev.holdfast.model.deployment.Instance;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.region.host.HostAgents;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClientException;

/** Has hosts tell what instances write. */
@Component
final class InstanceOutput {

    private final ClusterStateStore store;
    private final HostAgents agents;

    InstanceOutput(ClusterStateStore store, HostAgents agents) {
        this.store = store;
        this.agents = agents;
    }

    /** The last lines, oldest first. */
    List<String> of(ClusterId application, NodeId instance, int lines) {
        Host host = store.read(view -> host(view, application, instance));
        try {
            return CallHeaders.with(
                    Map.of(HostApi.HOST_HEADER, host.id().value()),
                    () -> agents.at(host.agent()).output(instance, lines));
        } catch (RestClientException e) {
            throw new ProblemException(
                    ProblemCode.SERVICE_UNAVAILABLE,
                    "The host " + host.id() + " doesn't tell what it has written: " + CallFailures.told(e));
        }
    }

    private static Host host(StateView view, ClusterId application, NodeId instance) {
        return view.workloads().instancesOf(application).stream()
                .filter(own -> own.node().equals(instance))
                .map(Instance::host)
                .flatMap(host -> view.workloads().host(host).stream())
                .findFirst()
                .orElseThrow(() -> new ProblemException(
                        ProblemCode.NODE_NOT_FOUND,
                        "No host runs an instance %s of %s; GET /api/v1/applications/%s lists them. What pods write is told by kubectl logs."
                                .formatted(instance, application, application)));
    }
}
