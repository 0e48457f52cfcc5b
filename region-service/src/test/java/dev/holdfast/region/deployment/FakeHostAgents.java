package dev.holdfast.region.deployment;

import dev.holdfast.api.host.HostApi;
import dev.holdfast.api.host.InstanceReport;
import dev.holdfast.api.host.InstanceSpec;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.deployment.PortState;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.springframework.http.HttpStatus;
import org.springframework.web.client.HttpServerErrorException;
import org.springframework.web.client.ResourceAccessException;

/** Fake host agents that start and stop instances immediately. */
final class FakeHostAgents {

    private final Map<Endpoint, Map<NodeId, InstanceReport.State>> hosts = new HashMap<>();
    private final Map<NodeId, InstanceSpec> specs = new TreeMap<>();
    private final Set<Endpoint> unreachable = new HashSet<>();
    private final Map<Endpoint, Boolean> broken = new HashMap<>();
    private final InstantSource clock;
    private final Map<NodeId, Instant> startedAt = new HashMap<>();
    private final Set<NodeId> closed = new HashSet<>();
    private final Set<Endpoint> occupied = new HashSet<>();
    private final List<NodeId> restarted = new ArrayList<>();

    private Optional<String> downloadFailure = Optional.empty();

    FakeHostAgents(InstantSource clock) {
        this.clock = clock;
    }

    /** Lets another server take the port. An instance that has this port no longer runs. */
    void occupy(Endpoint agent, int port) {
        occupied.add(new Endpoint(agent.host(), port));
    }

    private boolean isOccupied(Endpoint agent, NodeId id) {
        InstanceSpec spec = specs.get(id);
        return spec != null && occupied.contains(new Endpoint(agent.host(), spec.port()));
    }

    /** Returns the instances that were restarted on request, in order. */
    List<NodeId> restarted() {
        return restarted;
    }

    void makeUnreachable(Endpoint agent) {
        unreachable.add(agent);
    }

    /** Keeps new instances from starting. */
    void failDownloads(String reason) {
        downloadFailure = Optional.of(reason);
    }

    void repairDownloads() {
        downloadFailure = Optional.empty();
    }

    /** Keeps one host from starting new instances. It accepts them unless its disk is full. */
    void breakHost(Endpoint agent, boolean diskFull) {
        broken.put(agent, diskFull);
    }

    void closePort(NodeId id) {
        closed.add(id);
    }

    void makeReachable(Endpoint agent) {
        unreachable.remove(agent);
    }

    /** Returns the running instances of reachable hosts. */
    Set<NodeId> running() {
        Set<NodeId> running = new HashSet<>();
        hosts.forEach((agent, instances) -> instances.forEach((id, state) -> {
            if (state == InstanceReport.State.RUNNING && !unreachable.contains(agent) && !isOccupied(agent, id)) {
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
                        startedAt.getOrDefault(id, StoreFixtures.SOME_TIME),
                        Collections.frequency(restarted, id),
                        Optional.empty(),
                        Optional.ofNullable(specs.get(id))
                                .map(spec -> new InstanceReport.Port(spec.port(), portState(id))),
                        failure());
            }

            private Optional<String> failure() {
                return broken.containsKey(agent) ? Optional.of("Read-only file system") : downloadFailure;
            }

            private PortState portState(NodeId id) {
                if (isOccupied(agent, id)) {
                    return PortState.OCCUPIED;
                }
                return running().contains(id) && !closed.contains(id) ? PortState.LISTENING : PortState.NOT_LISTENING;
            }

            @Override
            public InstanceReport restart(NodeId id, int restarts) {
                if (restarts == report(id).restarts()) {
                    restarted.add(id);
                    startedAt.put(id, clock.instant());
                }
                return report(id);
            }

            @Override
            public List<InstanceReport> instances() {
                return hostInstances().keySet().stream().map(this::report).toList();
            }

            @Override
            public InstanceReport run(NodeId id, InstanceSpec spec) {
                if (broken.getOrDefault(agent, false)) {
                    throw new HttpServerErrorException(HttpStatus.INTERNAL_SERVER_ERROR, "No space left on device");
                }
                hostInstances()
                        .putIfAbsent(
                                id,
                                failure().isPresent() ? InstanceReport.State.FETCHING : InstanceReport.State.RUNNING);
                specs.put(id, spec);
                startedAt.putIfAbsent(id, clock.instant());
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
