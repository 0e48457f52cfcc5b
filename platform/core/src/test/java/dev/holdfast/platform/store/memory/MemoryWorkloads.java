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

/** The applications and their placement in the in-memory store. */
final class MemoryWorkloads implements WorkloadChange {

    /** The stored data. A transaction works on a {@link #copy}. */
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

        void deleteApplication(ClusterId application) {
            applications.remove(application);
            deployments.values().removeIf(deployment -> deployment.application().equals(application));
            scales.values().removeIf(scale -> scale.application().equals(application));
        }
    }

    /** Validates each write in a transaction. */
    interface WriteValidator {

        /** Compares the versions and returns the new version. */
        Revision nextVersion(String resource, Optional<Revision> stored, Revision given);

        void requireRecorded();

        void require(boolean condition, String message);

        boolean hasRegion(Host host);

        boolean hasCluster(ClusterId cluster);
    }

    /** Rejects all writes; used by views. */
    static final class ReadOnlyValidator implements WriteValidator {

        @Override
        public Revision nextVersion(String resource, Optional<Revision> stored, Revision given) {
            throw new IllegalStateException("a read-only view cannot modify " + resource);
        }

        @Override
        public void requireRecorded() {
            throw new IllegalStateException("a read-only view cannot delete");
        }

        @Override
        public void require(boolean condition, String message) {
            throw new IllegalStateException(message);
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
    private final WriteValidator validator;

    MemoryWorkloads(Tables tables, WriteValidator validator) {
        this.tables = tables;
        this.validator = validator;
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
        Scale next = scale.withVersion(validator.nextVersion(
                "scale " + key, Optional.ofNullable(tables.scales.get(key)).map(Scale::version), scale.version()));
        validator.require(
                tables.applications.containsKey(scale.application()),
                "application " + scale.application() + " does not exist");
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
        PodSet next = pods.withVersion(validator.nextVersion(
                "pods " + key, Optional.ofNullable(tables.podSets.get(key)).map(PodSet::version), pods.version()));
        tables.podSets.put(key, next);
        return next;
    }

    @Override
    public void delete(PodSet pods) {
        validator.requireRecorded();
        tables.podSets.remove(key(pods));
    }

    @Override
    public Host put(Host host) {
        Host next = host.withVersion(
                validator.nextVersion("host " + host.id(), host(host.id()).map(Host::version), host.version()));
        validator.require(validator.hasRegion(host), "region " + host.region() + " does not exist");
        tables.hosts.put(next.id(), next);
        return next;
    }

    @Override
    public void delete(HostId host) {
        validator.requireRecorded();
        validator.require(
                tables.instances.values().stream()
                        .noneMatch(instance -> instance.host().equals(host)),
                "host " + host + " still has instances");
        tables.hosts.remove(host);
    }

    @Override
    public Application put(Application application) {
        Application next = application.withVersion(validator.nextVersion(
                "application " + application.cluster(),
                application(application.cluster()).map(Application::version),
                application.version()));
        validator.require(validator.hasCluster(next.cluster()), "cluster " + next.cluster() + " does not exist");
        tables.applications.put(next.cluster(), next);
        return next;
    }

    @Override
    public void delete(ClusterId application) {
        validator.requireRecorded();
        tables.deleteApplication(application);
    }

    @Override
    public Deployment put(Deployment deployment) {
        Deployment next = deployment.withVersion(validator.nextVersion(
                "deployment " + deployment.id(),
                deployment(deployment.application(), deployment.number()).map(Deployment::version),
                deployment.version()));
        validator.require(
                application(next.application()).isPresent(), "application " + next.application() + " does not exist");
        tables.deployments.put(next.id(), next);
        return next;
    }

    @Override
    public Instance put(Instance instance) {
        Instance next = instance.withVersion(validator.nextVersion(
                "instance " + instance.node(),
                Optional.ofNullable(tables.instances.get(instance.node())).map(Instance::version),
                instance.version()));
        validator.require(host(next.host()).isPresent(), "host " + next.host() + " does not exist");
        validator.require(
                tables.instances.values().stream()
                        .noneMatch(other -> !other.node().equals(next.node())
                                && other.host().equals(next.host())
                                && other.port() == next.port()),
                "port " + next.port() + " of " + next.host() + " is already in use");
        tables.instances.put(next.node(), next);
        return next;
    }

    @Override
    public void deleteInstance(NodeId node) {
        validator.requireRecorded();
        tables.instances.remove(node);
    }
}
