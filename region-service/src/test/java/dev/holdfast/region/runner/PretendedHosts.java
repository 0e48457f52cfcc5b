package dev.holdfast.region.runner;

import dev.holdfast.api.host.HostApi;
import dev.holdfast.api.host.InstanceOrder;
import dev.holdfast.api.host.InstanceReport;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.StoreFixtures;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.springframework.web.client.ResourceAccessException;

/** Hosts whose instances run as soon as they are ordered, and end as soon as they are told to. */
final class PretendedHosts {

    private final Map<Endpoint, Map<NodeId, InstanceReport.State>> hosts = new HashMap<>();
    private final Map<NodeId, InstanceOrder> orders = new TreeMap<>();
    private final Set<Endpoint> silent = new HashSet<>();

    void isSilent(Endpoint agent) {
        silent.add(agent);
    }

    void answers(Endpoint agent) {
        silent.remove(agent);
    }

    /** Those that have a process now. */
    Set<NodeId> running() {
        Set<NodeId> running = new HashSet<>();
        hosts.forEach((agent, instances) -> instances.forEach((id, state) -> {
            if (state == InstanceReport.State.RUNNING && !silent.contains(agent)) {
                running.add(id);
            }
        }));
        return running;
    }

    Map<NodeId, InstanceOrder> orders() {
        return orders;
    }

    HostApi at(Endpoint agent) {
        return new HostApi() {

            private Map<NodeId, InstanceReport.State> here() {
                if (silent.contains(agent)) {
                    throw new ResourceAccessException("no answer");
                }
                return hosts.computeIfAbsent(agent, _ -> new TreeMap<>());
            }

            private InstanceReport report(NodeId id) {
                return new InstanceReport(
                        id,
                        here().getOrDefault(id, InstanceReport.State.ENDED),
                        StoreFixtures.SOME_TIME,
                        0,
                        Optional.empty());
            }

            @Override
            public List<InstanceReport> instances() {
                return here().keySet().stream().map(this::report).toList();
            }

            @Override
            public InstanceReport run(NodeId id, InstanceOrder order) {
                here().putIfAbsent(id, InstanceReport.State.RUNNING);
                orders.put(id, order);
                return report(id);
            }

            @Override
            public InstanceReport end(NodeId id) {
                here().put(id, InstanceReport.State.ENDED);
                return report(id);
            }

            @Override
            public List<String> output(NodeId id, int lines) {
                return List.of();
            }
        };
    }
}
