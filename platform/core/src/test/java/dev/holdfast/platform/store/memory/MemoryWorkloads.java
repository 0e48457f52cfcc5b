package dev.holdfast.platform.store.memory;

import dev.holdfast.model.deployment.Application;
import dev.holdfast.model.deployment.Deployment;
import dev.holdfast.model.deployment.DeploymentId;
import dev.holdfast.model.deployment.Host;
import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.deployment.Instance;
import dev.holdfast.model.deployment.PodSet;
import dev.holdfast.model.deployment.Scale;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.platform.store.WorkloadChange;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The twin's applications and where they run. */
final class MemoryWorkloads implements WorkloadChange {

    /** What is held; a change works on a {@link #copy}. */
    static final class Tables {

        final NavigableMap<HostId, Host> hosts = new TreeMap<>();
        final NavigableMap<ClusterId, Application> applications = new TreeMap<>();
        final NavigableMap<DeploymentId, Deployment> deployments = new TreeMap<>();
        final NavigableMap<NodeId, Instance> instances = new TreeMap<>();
        final NavigableMap<String, Scale> scales = new TreeMap<>();

        final NavigableMap<String, PodSet> podSets = new TreeMap<>();

        Tables copy() {
            Tables copy = new Tables();
            copy.hosts.putAll(hosts);
            copy.applications.putAll(applications);
            copy.deployments.putAll(deployments);
            copy.instances.putAll(instances);
            copy.scales.putAll(scales);
            copy.podSets.putAll(podSets);
            return copy;
        }

        void forget(ClusterId application) {
            applications.remove(application);
            deployments.values().removeIf(deployment -> deployment.application().equals(application));
            scales.values().removeIf(scale -> scale.application().equals(application));
        }
    }

    /** What every write within a change has to pass. */
    interface Guard {

        /** Compares the versions, and returns the next one. */
        Revision next(String what, Optional<Revision> stored, Revision given);

        void requireRecorded();

        void require(boolean holds, String otherwise);

        boolean hasRegion(Host host);

        boolean hasCluster(ClusterId cluster);
    }

    /** Of a view, through which nothing is written. */
    static final class NoChange implements Guard {

        @Override
        public Revision next(String what, Optional<Revision> stored, Revision given) {
            throw new IllegalStateException("a view doesn't change " + what);
        }

        @Override
        public void requireRecorded() {
            throw new IllegalStateException("a view deletes nothing");
        }

        @Override
        public void require(boolean holds, String otherwise) {
            throw new IllegalStateException(otherwise);
        }

        @Override
        public boolean hasRegion(Host host) {
            return false;
        }

        @Override
        public boolean hasCluster(ClusterId cluster) {
            return false;
        }
    }

    private final Tables tables;
    private final Guard guard;

    MemoryWorkloads(Tables tables, Guard guard) {
        this.tables = tables;
        this.guard = guard;
    }

    @Override
    public List<Host> hosts() {
        return List.copyOf(tables.hosts.values());
    }

    @Override
    public Optional<Host> host(HostId id) {
        return Optional.ofNullable(tables.hosts.get(id));
    }

    @Override
    public List<Application> applications() {
        return List.copyOf(tables.applications.values());
    }

    @Override
    public Optional<Application> application(ClusterId id) {
        return Optional.ofNullable(tables.applications.get(id));
    }

    @Override
    public List<Deployment> deployments(ClusterId application, long before, int limit) {
        return tables.deployments.values().stream()
                .filter(deployment -> deployment.application().equals(application) && deployment.number() < before)
                .sorted(Comparator.comparingLong(Deployment::number).reversed())
                .limit(limit)
                .toList();
    }

    @Override
    public Optional<Deployment> deployment(ClusterId application, long number) {
        return Optional.ofNullable(tables.deployments.get(DeploymentId.of(application, number)))
                .filter(deployment -> deployment.application().equals(application));
    }

    @Override
    public List<Scale> scalesOf(ClusterId application) {
        return tables.scales.values().stream()
                .filter(scale -> scale.application().equals(application))
                .toList();
    }

    @Override
    public Scale put(Scale scale) {
        String key = scale.application() + "/" + scale.region();
        Scale next = scale.withVersion(guard.next(
                "scale " + key, Optional.ofNullable(tables.scales.get(key)).map(Scale::version), scale.version()));
        guard.require(
                tables.applications.containsKey(scale.application()), "there is no application " + scale.application());
        tables.scales.put(key, next);
        return next;
    }

    @Override
    public List<Instance> instances() {
        return List.copyOf(tables.instances.values());
    }

    @Override
    public List<Instance> instancesOf(ClusterId application) {
        return tables.instances.values().stream()
                .filter(instance -> instance.application().equals(application))
                .toList();
    }

    @Override
    public List<PodSet> podSets() {
        return tables.podSets.values().stream()
                .sorted(Comparator.comparing(PodSet::application)
                        .thenComparing(PodSet::region)
                        .thenComparingLong(PodSet::release))
                .toList();
    }

    private static String key(PodSet pods) {
        return pods.region() + "/" + pods.name();
    }

    @Override
    public PodSet put(PodSet pods) {
        String key = key(pods);
        PodSet next = pods.withVersion(guard.next(
                "pods " + key, Optional.ofNullable(tables.podSets.get(key)).map(PodSet::version), pods.version()));
        tables.podSets.put(key, next);
        return next;
    }

    @Override
    public void delete(PodSet pods) {
        guard.requireRecorded();
        tables.podSets.remove(key(pods));
    }

    @Override
    public Host put(Host host) {
        Host next =
                host.withVersion(guard.next("host " + host.id(), host(host.id()).map(Host::version), host.version()));
        guard.require(guard.hasRegion(host), "there is no region " + host.region());
        tables.hosts.put(next.id(), next);
        return next;
    }

    @Override
    public void delete(HostId host) {
        guard.requireRecorded();
        guard.require(
                tables.instances.values().stream()
                        .noneMatch(instance -> instance.host().equals(host)),
                "host " + host + " still has instances");
        tables.hosts.remove(host);
    }

    @Override
    public Application put(Application application) {
        Application next = application.withVersion(guard.next(
                "application " + application.cluster(),
                application(application.cluster()).map(Application::version),
                application.version()));
        guard.require(guard.hasCluster(next.cluster()), "there is no cluster " + next.cluster());
        tables.applications.put(next.cluster(), next);
        return next;
    }

    @Override
    public void delete(ClusterId application) {
        guard.requireRecorded();
        tables.forget(application);
    }

    @Override
    public Deployment put(Deployment deployment) {
        Deployment next = deployment.withVersion(guard.next(
                "deployment " + deployment.id(),
                deployment(deployment.application(), deployment.number()).map(Deployment::version),
                deployment.version()));
        guard.require(application(next.application()).isPresent(), "there is no application " + next.application());
        tables.deployments.put(next.id(), next);
        return next;
    }

    @Override
    public Instance put(Instance instance) {
        Instance next = instance.withVersion(guard.next(
                "instance " + instance.node(),
                Optional.ofNullable(tables.instances.get(instance.node())).map(Instance::version),
                instance.version()));
        guard.require(host(next.host()).isPresent(), "there is no host " + next.host());
        guard.require(
                tables.instances.values().stream()
                        .noneMatch(other -> !other.node().equals(next.node())
                                && other.host().equals(next.host())
                                && other.port() == next.port()),
                "port " + next.port() + " of " + next.host() + " is taken");
        tables.instances.put(next.node(), next);
        return next;
    }

    @Override
    public void deleteInstance(NodeId node) {
        guard.requireRecorded();
        tables.instances.remove(node);
    }
}
