package dev.holdfast.region.deployment;

import dev.holdfast.api.host.HostApi;
import dev.holdfast.api.host.InstanceReport;
import dev.holdfast.api.host.InstanceSpec;
import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.deployment.PortState;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.platform.client.CallFailures;
import dev.holdfast.region.deployment.decision.InstanceIds;
import dev.holdfast.region.deployment.decision.WorkloadSnapshot;
import dev.holdfast.region.model.deployment.Host;
import dev.holdfast.region.model.deployment.Instance;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.client.RestClientException;

/** Sends the desired instances to host agents and caches the reported state. Never blocks the caller. */
final class HostDeployer {

    private static final Logger log = LoggerFactory.getLogger(HostDeployer.class);

    /** Allows for several attempts, because a download can fail once. */
    private static final Duration START_FAILURE_LIMIT = Duration.ofSeconds(15);

    /** A host that could not start an instance is avoided for this long, also by a rollback. */
    private static final Duration AVOIDANCE_PERIOD = Duration.ofMinutes(10);

    private final Function<Host, HostApi> agents;
    private final Executor executor;
    private final LongSupplier nanoClock;
    private final Duration lostAfter;
    private final Map<HostId, HostState> hosts = new ConcurrentHashMap<>();

    HostDeployer(Function<Host, HostApi> agents, Executor executor, LongSupplier nanoClock, Duration lostAfter) {
        this.agents = agents;
        this.executor = executor;
        this.nanoClock = nanoClock;
        this.lostAfter = lostAfter;
    }

    /** The instances that a host must run and stop. */
    record DesiredInstances(Host host, Map<NodeId, InstanceSpec> run, Set<NodeId> stop) {

        DesiredInstances {
            run = Map.copyOf(run);
            stop = Set.copyOf(stop);
        }
    }

    /** The last reported state of a host, and the time of its last response or, before that, of the first request. */
    private static final class HostState {

        private volatile long lastResponseNanos;
        private volatile Set<NodeId> stopped = Set.of();
        /** Empty while the agent does not respond. */
        private volatile Map<NodeId, InstanceReport> reports = Map.of();

        private volatile Set<Integer> occupiedPorts = Set.of();
        private volatile Map<NodeId, CpuSample> cpu = Map.of();

        /** Since when each instance has failed to be fetched or started, which is no exit of its process. */
        private volatile Map<NodeId, Long> startFailures = Map.of();

        /** When each instance was last seen to have failed for too long. */
        private volatile Map<NodeId, Long> unstartable = Map.of();

        private volatile long avoidedUntil;
        private volatile boolean inFlight;
        private volatile String error = "";

        HostState(long now) {
            lastResponseNanos = now;
            avoidedUntil = now;
        }
    }

    /**
     * The cumulative CPU time of an instance at a point on the monotonic clock.
     *
     * @param percent percentage of one CPU since the previous sample; empty if there is none
     */
    private record CpuSample(long sampledAtNanos, Duration total, OptionalDouble percent) {

        static CpuSample of(long now, Duration total, @Nullable CpuSample before) {
            // A CPU time that has decreased indicates a restart.
            if (before == null || now <= before.sampledAtNanos || total.compareTo(before.total) < 0) {
                return new CpuSample(now, total, OptionalDouble.empty());
            }
            double percent = 100.0 * total.minus(before.total).toNanos() / (now - before.sampledAtNanos);
            return new CpuSample(now, total, OptionalDouble.of(percent));
        }
    }

    /**
     * Starts reconciling each listed host that has no request in flight, and discards the state of all other hosts.
     *
     * @param restarts see {@link WorkloadSnapshot#pendingRestarts}
     */
    void submit(Collection<DesiredInstances> desired, Map<NodeId, Integer> restarts) {
        hosts.keySet().retainAll(desired.stream().map(each -> each.host().id()).collect(Collectors.toSet()));
        for (DesiredInstances each : desired) {
            HostState host = hosts.computeIfAbsent(each.host().id(), id -> new HostState(nanoClock.getAsLong()));
            if (!host.inFlight) {
                host.inFlight = true;
                executor.execute(() -> submit(each, restarts, host));
            }
        }
    }

    private void submit(DesiredInstances desired, Map<NodeId, Integer> restarts, HostState host) {
        try {
            host.stopped = reconcileHost(desired, restarts, host, agents.apply(desired.host()));
            host.lastResponseNanos = nanoClock.getAsLong();
            logOnChange(desired.host(), host, "");
        } catch (RestClientException e) {
            host.reports = Map.of();
            logOnChange(desired.host(), host, CallFailures.describe(e));
        } finally {
            host.inFlight = false;
        }
    }

    /** Returns the instances that have stopped. */
    private Set<NodeId> reconcileHost(
            DesiredInstances desired, Map<NodeId, Integer> restarts, HostState host, HostApi agent) {
        Map<NodeId, InstanceReport> reports = new HashMap<>();
        agent.instances().forEach(report -> reports.put(report.id(), report));
        // The agent remembers terminated instances, and thus the ports that were found occupied.
        host.occupiedPorts = reports.values().stream()
                .flatMap(report -> report.port().stream())
                .filter(port -> port.state() == PortState.OCCUPIED)
                .map(InstanceReport.Port::number)
                .collect(Collectors.toUnmodifiableSet());
        host.reports = Map.copyOf(reports);
        host.cpu = cpuUsage(reports.values(), host.cpu);
        Set<NodeId> stopped = new HashSet<>();
        Set<NodeId> failing = new HashSet<>();
        desired.run().forEach((id, command) -> {
            InstanceReport report = reports.get(id);
            if (report == null) {
                if (trySend(desired.host(), id, () -> agent.run(id, command)) == null) {
                    failing.add(id);
                }
            } else if (report.state() == InstanceReport.State.TERMINATED) {
                stopped.add(id);
            } else if (report.hasFailedToStart()) {
                failing.add(id);
            } else if (Objects.equals(restarts.get(id), report.restarts())) {
                trySend(desired.host(), id, () -> agent.restart(id, report.restarts()));
            }
        });
        recordStartFailures(desired.host(), host, failing);
        for (NodeId id : desired.stop()) {
            // Also stop instances that the host does not know, so that a delayed start command has no effect.
            InstanceReport report = reports.get(id);
            if (report == null || report.state() != InstanceReport.State.TERMINATED) {
                report = trySend(desired.host(), id, () -> agent.terminate(id));
            }
            if (report != null && report.state() == InstanceReport.State.TERMINATED) {
                stopped.add(id);
            }
        }
        return Set.copyOf(stopped);
    }

    private void recordStartFailures(Host declared, HostState host, Set<NodeId> failing) {
        long now = nanoClock.getAsLong();
        Map<NodeId, Long> before = host.startFailures;
        host.startFailures =
                failing.stream().collect(Collectors.toUnmodifiableMap(id -> id, id -> before.getOrDefault(id, now)));
        Map<NodeId, Long> unstartable = new HashMap<>(host.unstartable);
        unstartable.values().removeIf(seenAt -> now - seenAt >= AVOIDANCE_PERIOD.toNanos());
        unstartable.keySet().removeAll(runningInstances(host).toList());
        failing.stream()
                .filter(id -> now - before.getOrDefault(id, now) >= START_FAILURE_LIMIT.toNanos())
                .forEach(id -> unstartable.put(id, now));
        host.unstartable = Map.copyOf(unstartable);
        unstartable.forEach((id, seenAt) -> {
            long until = seenAt + AVOIDANCE_PERIOD.toNanos();
            if (until - host.avoidedUntil > 0 && runsReleaseElsewhere(id, host)) {
                if (now - host.avoidedUntil >= 0) {
                    log.warn("host {} cannot start {}; new instances avoid it", declared.id(), id);
                }
                host.avoidedUntil = until;
            }
        });
    }

    private boolean runsReleaseElsewhere(NodeId instance, HostState host) {
        return hosts.values().stream()
                .filter(other -> !other.equals(host))
                .flatMap(HostDeployer::runningInstances)
                .anyMatch(other -> InstanceIds.haveSameRelease(instance, other));
    }

    private static Stream<NodeId> runningInstances(HostState host) {
        return host.reports.values().stream()
                .filter(report -> report.state() == InstanceReport.State.RUNNING)
                .map(InstanceReport::id);
    }

    /** Returns the host of each instance that could recently not be started, also if it has been removed since. */
    Map<NodeId, HostId> unstartableInstances() {
        Map<NodeId, HostId> found = new HashMap<>();
        hosts.forEach((id, host) -> host.unstartable.keySet().forEach(instance -> found.put(instance, id)));
        return found;
    }

    /** Returns the hosts that have recently been unable to start a release that another host runs. */
    Set<HostId> failingHosts() {
        long now = nanoClock.getAsLong();
        return hosts.entrySet().stream()
                .filter(host -> now - host.getValue().avoidedUntil < 0)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private Map<NodeId, CpuSample> cpuUsage(Collection<InstanceReport> reports, Map<NodeId, CpuSample> before) {
        long now = nanoClock.getAsLong();
        Map<NodeId, CpuSample> samples = new HashMap<>();
        reports.forEach(report -> report.cpu()
                .ifPresent(total -> samples.put(report.id(), CpuSample.of(now, total, before.get(report.id())))));
        return Map.copyOf(samples);
    }

    /** Returns the mean usage of these instances as a percentage of one CPU, ignoring those without data. */
    OptionalDouble cpuUsage(Collection<NodeId> instances) {
        return hosts.values().stream()
                .flatMap(host -> host.cpu.entrySet().stream())
                .filter(sample -> instances.contains(sample.getKey()))
                .flatMapToDouble(sample -> sample.getValue().percent().stream())
                .average();
    }

    /** Logs a failure instead of throwing, so that one instance does not block the others. */
    private static @Nullable InstanceReport trySend(Host host, NodeId id, Supplier<InstanceReport> command) {
        try {
            return command.get();
        } catch (RestClientException e) {
            log.warn("command to host {} for instance {} failed: {}", host.id(), id, CallFailures.describe(e));
            return null;
        }
    }

    /** Logs an error when it first appears or changes, and logs recovery. An empty string means no error. */
    private static void logOnChange(Host host, HostState hostState, String error) {
        if (error.equals(hostState.error)) {
            return;
        }
        hostState.error = error;
        if (error.isEmpty()) {
            log.info("host {} is reachable again", host.id());
        } else {
            log.warn("request to host {} at {} failed: {}", host.id(), host.agent(), error);
        }
    }

    /** Returns the hosts that have been unreachable for too long. */
    Set<HostId> lostHosts() {
        long now = nanoClock.getAsLong();
        return hosts.entrySet().stream()
                .filter(host -> now - host.getValue().lastResponseNanos > lostAfter.toNanos())
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the instances that have stopped permanently. */
    Set<NodeId> stoppedInstances() {
        return hosts.values().stream().flatMap(host -> host.stopped.stream()).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the latest reports on these instances. Omits those on hosts that do not respond. */
    List<InstanceReport> reports(Collection<Instance> instances) {
        return instances.stream()
                .flatMap(instance ->
                        Optional.ofNullable(hosts.get(instance.host()))
                                .map(host -> host.reports.get(instance.node()))
                                .stream())
                .toList();
    }

    /** Returns the ports that each host last reported as held by other processes. */
    Map<HostId, Set<Integer>> occupiedPorts() {
        return hosts.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, host -> host.getValue().occupiedPorts));
    }
}
