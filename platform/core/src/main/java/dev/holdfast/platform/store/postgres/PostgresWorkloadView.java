package dev.holdfast.platform.store.postgres;

import dev.holdfast.model.deployment.Application;
import dev.holdfast.model.deployment.Deployment;
import dev.holdfast.model.deployment.Host;
import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.deployment.Instance;
import dev.holdfast.model.deployment.PodSet;
import dev.holdfast.model.deployment.Scale;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.platform.store.WorkloadView;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Applications and their placement as seen by one transaction. Each row holds a JSON document and its key columns. */
class PostgresWorkloadView implements WorkloadView {

    private final JdbcClient jdbc;

    PostgresWorkloadView(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    JdbcClient jdbc() {
        return jdbc;
    }

    @Override
    public List<Host> hosts() {
        return read(jdbc.sql("SELECT host FROM host ORDER BY id"), Host.class);
    }

    @Override
    public Optional<Host> host(HostId id) {
        return readOne(jdbc.sql("SELECT host FROM host WHERE id = :id").param("id", id.value()), Host.class);
    }

    @Override
    public List<Application> applications() {
        return read(jdbc.sql("SELECT application FROM application ORDER BY cluster_id"), Application.class);
    }

    @Override
    public Optional<Application> application(ClusterId id) {
        return readOne(
                jdbc.sql("SELECT application FROM application WHERE cluster_id = :id")
                        .param("id", id.value()),
                Application.class);
    }

    @Override
    public List<Deployment> deployments(ClusterId application, long before, int limit) {
        return read(
                jdbc.sql("""
                    SELECT deployment FROM deployment
                    WHERE cluster_id = :application AND number < :before ORDER BY number DESC LIMIT :limit\
                    """)
                        .param("application", application.value())
                        .param("before", before)
                        .param("limit", limit),
                Deployment.class);
    }

    @Override
    public Optional<Deployment> deployment(ClusterId application, long number) {
        return readOne(
                jdbc.sql("SELECT deployment FROM deployment WHERE cluster_id = :application AND number = :number")
                        .param("application", application.value())
                        .param("number", number),
                Deployment.class);
    }

    @Override
    public List<Scale> scalesOf(ClusterId application) {
        return read(
                jdbc.sql("SELECT scale FROM scale WHERE cluster_id = :application ORDER BY region_id")
                        .param("application", application.value()),
                Scale.class);
    }

    @Override
    public List<Instance> instances() {
        return read(jdbc.sql("SELECT instance FROM instance ORDER BY node_id"), Instance.class);
    }

    @Override
    public List<Instance> instancesOf(ClusterId application) {
        return read(
                jdbc.sql("SELECT instance FROM instance WHERE application = :application ORDER BY node_id")
                        .param("application", application.value()),
                Instance.class);
    }

    @Override
    public List<PodSet> podSets() {
        return read(jdbc.sql("SELECT pod_set FROM pod_set ORDER BY application, region_id, release"), PodSet.class);
    }

    private static <T> Optional<T> readOne(JdbcClient.StatementSpec statement, Class<T> type) {
        return read(statement, type).stream().findFirst();
    }

    private static <T> List<T> read(JdbcClient.StatementSpec statement, Class<T> type) {
        return statement
                .query((row, number) -> ColumnCodec.read(row.getString(1), type))
                .list();
    }
}
