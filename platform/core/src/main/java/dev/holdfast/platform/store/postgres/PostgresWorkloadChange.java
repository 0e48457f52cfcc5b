package dev.holdfast.platform.store.postgres;

import dev.holdfast.model.deployment.Application;
import dev.holdfast.model.deployment.Deployment;
import dev.holdfast.model.deployment.Host;
import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.deployment.Instance;
import dev.holdfast.model.deployment.PodSet;
import dev.holdfast.model.deployment.Scale;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.platform.store.WorkloadChange;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Writes applications and their placement within a {@link PostgresChange}. */
final class PostgresWorkloadChange extends PostgresWorkloadView implements WorkloadChange {

    private final WriteValidator validator;

    PostgresWorkloadChange(JdbcClient jdbc, WriteValidator validator) {
        super(jdbc);
        this.validator = validator;
    }

    /** Validates each write in a transaction. */
    interface WriteValidator {

        /**
         * Compares the version of a value with the stored version.
         *
         * @return the new version of the value
         */
        Revision nextVersion(String resource, Optional<Revision> stored, Revision given);

        /** Throws unless the transaction may currently delete rows. */
        void requireDeletable();
    }

    @Override
    public Host put(Host host) {
        Host next = host.withVersion(
                validator.nextVersion("host " + host.id(), host(host.id()).map(Host::version), host.version()));
        jdbc().sql("""
            INSERT INTO host (id, region_id, host, version) VALUES (:id, :region, CAST(:host AS jsonb), :version)
            ON CONFLICT (id) DO UPDATE SET region_id = excluded.region_id, host = excluded.host,
                version = excluded.version\
            """)
                .param("id", next.id().value())
                .param("region", next.region().value())
                .param("host", ColumnCodec.write(next))
                .param("version", next.version().value())
                .update();
        return next;
    }

    @Override
    public void delete(HostId host) {
        validator.requireDeletable();
        jdbc().sql("DELETE FROM host WHERE id = :id").param("id", host.value()).update();
    }

    @Override
    public Application put(Application application) {
        Application next = application.withVersion(validator.nextVersion(
                "application " + application.cluster(),
                application(application.cluster()).map(Application::version),
                application.version()));
        jdbc().sql("""
            INSERT INTO application (cluster_id, application, version)
            VALUES (:id, CAST(:application AS jsonb), :version)
            ON CONFLICT (cluster_id) DO UPDATE SET application = excluded.application,
                version = excluded.version\
            """)
                .param("id", next.cluster().value())
                .param("application", ColumnCodec.write(next))
                .param("version", next.version().value())
                .update();
        return next;
    }

    @Override
    public void delete(ClusterId application) {
        validator.requireDeletable();
        jdbc().sql("DELETE FROM application WHERE cluster_id = :id")
                .param("id", application.value())
                .update();
    }

    @Override
    public Deployment put(Deployment deployment) {
        Deployment next = deployment.withVersion(validator.nextVersion(
                "deployment " + deployment.id(),
                deployment(deployment.application(), deployment.number()).map(Deployment::version),
                deployment.version()));
        jdbc().sql("""
            INSERT INTO deployment (cluster_id, number, deployment, version)
            VALUES (:application, :number, CAST(:deployment AS jsonb), :version)
            ON CONFLICT (cluster_id, number) DO UPDATE SET deployment = excluded.deployment,
                version = excluded.version\
            """)
                .param("application", next.application().value())
                .param("number", next.number())
                .param("deployment", ColumnCodec.write(next))
                .param("version", next.version().value())
                .update();
        return next;
    }

    @Override
    public Scale put(Scale scale) {
        Optional<Revision> stored = scalesOf(scale.application()).stream()
                .filter(known -> known.region().equals(scale.region()))
                .map(Scale::version)
                .findFirst();
        Scale next = scale.withVersion(validator.nextVersion(
                "scale of " + scale.application() + " in " + scale.region(), stored, scale.version()));
        jdbc().sql("""
            INSERT INTO scale (cluster_id, region_id, scale, version)
            VALUES (:application, :region, CAST(:scale AS jsonb), :version)
            ON CONFLICT (cluster_id, region_id) DO UPDATE SET scale = excluded.scale,
                version = excluded.version\
            """)
                .param("application", next.application().value())
                .param("region", next.region().value())
                .param("scale", ColumnCodec.write(next))
                .param("version", next.version().value())
                .update();
        return next;
    }

    @Override
    public Instance put(Instance instance) {
        Instance next = instance.withVersion(
                validator.nextVersion("instance " + instance.node(), versionOf(instance.node()), instance.version()));
        jdbc().sql("""
            INSERT INTO instance (node_id, application, host_id, port, instance, version)
            VALUES (:node, :application, :host, :port, CAST(:instance AS jsonb), :version)
            ON CONFLICT (node_id) DO UPDATE SET instance = excluded.instance, version = excluded.version\
            """)
                .param("node", next.node().value())
                .param("application", next.application().value())
                .param("host", next.host().value())
                .param("port", next.port())
                .param("instance", ColumnCodec.write(next))
                .param("version", next.version().value())
                .update();
        return next;
    }

    @Override
    public PodSet put(PodSet pods) {
        Optional<Revision> stored = podSetsOf(pods.application()).stream()
                .filter(known ->
                        known.release() == pods.release() && known.region().equals(pods.region()))
                .map(PodSet::version)
                .findFirst();
        PodSet next = pods.withVersion(
                validator.nextVersion("pods of " + pods.name() + " in " + pods.region(), stored, pods.version()));
        bindKey(jdbc().sql("""
            INSERT INTO pod_set (application, region_id, release, pod_set, version)
            VALUES (:application, :region, :release, CAST(:pods AS jsonb), :version)
            ON CONFLICT (application, region_id, release) DO UPDATE SET pod_set = excluded.pod_set,
                version = excluded.version\
            """), next)
                .param("pods", ColumnCodec.write(next))
                .param("version", next.version().value())
                .update();
        return next;
    }

    @Override
    public void delete(PodSet pods) {
        validator.requireDeletable();
        bindKey(jdbc().sql("""
            DELETE FROM pod_set WHERE application = :application AND region_id = :region AND release = :release\
            """), pods).update();
    }

    private static JdbcClient.StatementSpec bindKey(JdbcClient.StatementSpec statement, PodSet pods) {
        return statement
                .param("application", pods.application().value())
                .param("region", pods.region().value())
                .param("release", pods.release());
    }

    private Optional<Revision> versionOf(NodeId instance) {
        return jdbc().sql("SELECT version FROM instance WHERE node_id = :node")
                .param("node", instance.value())
                .query(Long.class)
                .optional()
                .map(Revision::new);
    }

    @Override
    public void deleteInstance(NodeId node) {
        validator.requireDeletable();
        jdbc().sql("DELETE FROM instance WHERE node_id = :node")
                .param("node", node.value())
                .update();
    }
}
