package dev.holdfast.region.deployment.decision;

import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.deployment.PortState;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.region.model.deployment.Instance;
import java.time.Instant;
import java.util.Map;
import java.util.Set;

/**
 * What host agents and kubelets report about the processes of an application. An absent entry means unknown.
 *
 * @param running the process of each instance and pod that has one
 * @param failures why an instance or pod has no process, such as a failed download
 * @param ports who holds the port of each instance on a host
 * @param occupiedPorts the ports of each host that other processes are known to hold
 * @param unstartable the host of each instance that could recently not be started, also if it has been removed since
 * @param failingHosts those of the hosts that are at fault, because another one runs the release
 */
public record ObservedProcesses(
        Map<NodeId, RunningProcess> running,
        Map<NodeId, String> failures,
        Map<NodeId, PortState> ports,
        Map<HostId, Set<Integer>> occupiedPorts,
        Map<NodeId, HostId> unstartable,
        Set<HostId> failingHosts) {

    public static final ObservedProcesses NONE =
            new ObservedProcesses(Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), Set.of());

    /**
     * The current process of an instance or pod.
     *
     * @param restarts the number of restarts that preceded it
     * @param since when it started, on its machine's clock
     */
    public record RunningProcess(int restarts, Instant since) {}

    public ObservedProcesses {
        running = Map.copyOf(running);
        failures = Map.copyOf(failures);
        ports = Map.copyOf(ports);
        occupiedPorts = Map.copyOf(occupiedPorts);
        unstartable = Map.copyOf(unstartable);
        failingHosts = Set.copyOf(failingHosts);
    }

    /** Returns whether the instance's own process listens on its port. Without a report, it does if it ever did. */
    boolean isListening(Instance instance) {
        PortState port = ports.get(instance.node());
        return port == null ? !instance.unverified() : port == PortState.LISTENING;
    }

    /** Returns whether another process holds the instance's port. */
    public boolean hasPortConflict(Instance instance) {
        return ports.get(instance.node()) == PortState.OCCUPIED;
    }
}
