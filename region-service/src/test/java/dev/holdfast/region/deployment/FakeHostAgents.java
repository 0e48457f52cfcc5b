package dev.holdfast.region.deployment;

import dev.holdfast.api.host.HostApi;
import dev.holdfast.api.host.InstanceReport;
import dev.holdfast.api.host.InstanceSpec;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.springframework.web.client.ResourceAccessException;

/** Fake host agents that start and stop instances immediately. */
final class FakeHostAgents {

    private final Map<Endpoint, Map<NodeId, InstanceReport.State>> hosts = new HashMap<>();
    private final Map<NodeId, InstanceSpec> specs = new TreeMap<>();
    private final Set<Endpoint> unreachable = new HashSet<>();

    void makeUnreachable(Endpoint agent) {
        unreachable.add(agent);
    }

    void makeReachable(Endpoint agent) {
        unreachable.remove(agent);
    }

    /** Returns the running instances of reachable hosts. */
    Set<NodeId> running() {
        Set<NodeId> running = new HashSet<>();
        hosts.forEach((agent, instances) -> instances.forEach((id, state) -> {
            if (state == InstanceReport.State.RUNNING && !unreachable.contains(agent)) {
                running.add(id);
            }
        }));
        return running;
    }

    Map<NodeId, InstanceSpec> specs() {
        return specs;
    }

    HostApi clientFor(Endpoint agent) {
        return new HostApi() {

            private Map<NodeId, InstanceReport.State> hostInstances() {
                if (unreachable.contains(agent)) {
                    throw new ResourceAccessException("no response");
                }
                return hosts.computeIfAbsent(agent, _ -> new TreeMap<>());
            }

            private InstanceReport report(NodeId id) {
                return new InstanceReport(
                        id,
                        hostInstances().getOrDefault(id, InstanceReport.State.TERMINATED),
                        StoreFixtures.SOME_TIME,
                        0,
                        Optional.empty());
            }

            @Override
            public List<InstanceReport> instances() {
                return hostInstances().keySet().stream().map(this::report).toList();
            }

            @Override
            public InstanceReport run(NodeId id, InstanceSpec spec) {
                hostInstances().putIfAbsent(id, InstanceReport.State.RUNNING);
                specs.put(id, spec);
                return report(id);
            }

            @Override
            public InstanceReport terminate(NodeId id) {
                hostInstances().put(id, InstanceReport.State.TERMINATED);
                return report(id);
            }

            @Override
            public List<String> output(NodeId id, int lines) {
                return List.of();
            }
        };
    }
}
