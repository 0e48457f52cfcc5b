package dev.holdfast.region.deployment.decision;

import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.region.model.deployment.Host;
import dev.holdfast.region.model.deployment.Instance;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Assigns new instances to hosts sequentially, taking earlier assignments into account. */
final class InstanceScheduler {

    private final List<Host> hosts;
    private final Map<HostId, ZoneId> zones;
    private final Map<HostId, Set<Integer>> occupiedPorts;
    private final List<PortAllocation> allocations = new ArrayList<>();

    /** A host port that an instance uses. */
    private record PortAllocation(HostId host, int port, ClusterId application) {}

    /** The host and port chosen for an instance. */
    record Assignment(Host host, int port) {}

    /** Takes the reachable hosts, all instances including stopping ones, and the ports that other processes hold. */
    InstanceScheduler(Collection<Host> hosts, Collection<Instance> instances, Map<HostId, Set<Integer>> occupiedPorts) {
        this.occupiedPorts = occupiedPorts;
        this.hosts = List.copyOf(hosts);
        this.zones = hosts.stream().collect(Collectors.toMap(Host::id, Host::zone));
        instances.forEach(instance ->
                allocations.add(new PortAllocation(instance.host(), instance.port(), instance.application())));
    }

    /**
     * Allocates a port in the region. Prefers the hosts that can start instances, then the zone with the fewest
     * instances of the application, then the host with the fewest of them, then the least loaded host. Returns empty
     * if no host has capacity and a free port.
     */
    Optional<Assignment> assign(ClusterId application, RegionId region, Set<HostId> failingHosts) {
        Map<HostId, Long> perHost = countBy(allocations, PortAllocation::host);
        List<PortAllocation> own = allocations.stream()
                .filter(port -> port.application().equals(application))
                .toList();
        Map<HostId, Long> ownPerHost = countBy(own, PortAllocation::host);
        Map<ZoneId, Long> ownPerZone = countBy(
                own.stream().filter(port -> zones.containsKey(port.host())).toList(),
                port -> Objects.requireNonNull(zones.get(port.host())));
        Comparator<Host> preference = Comparator.comparing((Host host) -> failingHosts.contains(host.id()))
                .thenComparing(host -> ownPerZone.getOrDefault(host.zone(), 0L))
                .thenComparing(host -> ownPerHost.getOrDefault(host.id(), 0L))
                .thenComparing(host -> perHost.getOrDefault(host.id(), 0L))
                .thenComparing(Host::id);
        Optional<Assignment> assignment = candidates(region).min(Comparator.comparing(Assignment::host, preference));
        assignment.ifPresent(
                chosen -> allocations.add(new PortAllocation(chosen.host().id(), chosen.port(), application)));
        return assignment;
    }

    /** Returns whether the region has a free port on a host that is not known to fail. */
    boolean hasWorkingHost(RegionId region, Set<HostId> failingHosts) {
        return candidates(region)
                .anyMatch(candidate -> !failingHosts.contains(candidate.host().id()));
    }

    /** Returns the first free port of each host of the region that has capacity. */
    private Stream<Assignment> candidates(RegionId region) {
        Map<HostId, Long> perHost = countBy(allocations, PortAllocation::host);
        return hosts.stream()
                .filter(host -> host.region().equals(region) && perHost.getOrDefault(host.id(), 0L) < host.capacity())
                .flatMap(host -> findFreePort(host).stream().mapToObj(port -> new Assignment(host, port)));
    }

    private OptionalInt findFreePort(Host host) {
        Set<Integer> usedPorts = allocations.stream()
                .filter(port -> port.host().equals(host.id()))
                .map(PortAllocation::port)
                .collect(Collectors.toSet());
        Set<Integer> occupied = occupiedPorts.getOrDefault(host.id(), Set.of());
        return IntStream.range(host.firstPort(), host.firstPort() + host.capacity())
                .filter(port -> !usedPorts.contains(port) && !occupied.contains(port))
                .findFirst();
    }

    private static <K> Map<K, Long> countBy(List<PortAllocation> ports, Function<PortAllocation, K> by) {
        Map<K, Long> counts = new HashMap<>();
        ports.forEach(port -> counts.merge(by.apply(port), 1L, Long::sum));
        return counts;
    }
}
