package dev.holdfast.platform.postgres;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.PendingSpareWork;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.List;
import java.util.Optional;
import org.hibernate.annotations.ColumnTransformer;
import org.jspecify.annotations.Nullable;

@Entity
@Table(name = "cluster_spares")
class ClusterSparesRow extends WritableRow<String> {

    @Id
    @Column(name = "cluster_id")
    String cluster;

    long epoch;

    @ColumnTransformer(write = "cast(? as jsonb)")
    String active;

    int shortfall;

    @ColumnTransformer(write = "cast(? as jsonb)")
    String failing;

    @ColumnTransformer(write = "cast(? as jsonb)")
    @Nullable
    String paused;

    @Column(name = "pending_work")
    @ColumnTransformer(write = "cast(? as jsonb)")
    String pendingWork;

    long version;

    @SuppressWarnings("NullAway.Init") // Hibernate fills the fields.
    ClusterSparesRow() {}

    ClusterSparesRow(ClusterSpares spares, Optional<ClusterSparesRow> stored) {
        super(stored.isEmpty());
        this.cluster = spares.cluster().value();
        this.epoch = spares.epoch();
        this.active = ColumnCodec.rewrite(
                stored.map(row -> row.active),
                spares.active().toArray(ClusterSpares.Activation[]::new),
                ClusterSpares.Activation[].class);
        this.shortfall = spares.shortfall();
        this.failing = ColumnCodec.rewrite(
                stored.map(row -> row.failing),
                spares.failing().toArray(ClusterSpares.FailingNode[]::new),
                ClusterSpares.FailingNode[].class);
        this.paused = spares.paused()
                .map(pause -> ColumnCodec.rewrite(stored.map(row -> row.paused), pause, ClusterPrimary.Pause.class))
                .orElse(null);
        this.pendingWork =
                ColumnCodec.rewrite(stored.map(row -> row.pendingWork), spares.pendingWork(), PendingSpareWork.class);
        this.version = spares.version().value();
    }

    @Override
    public String getId() {
        return cluster;
    }

    ClusterSpares toSpares() {
        return new ClusterSpares(
                new ClusterId(cluster),
                epoch,
                List.of(ColumnCodec.read(active, ClusterSpares.Activation[].class)),
                shortfall,
                List.of(ColumnCodec.read(failing, ClusterSpares.FailingNode[].class)),
                Optional.ofNullable(paused).map(json -> ColumnCodec.read(json, ClusterPrimary.Pause.class)),
                ColumnCodec.read(pendingWork, PendingSpareWork.class),
                new Revision(version));
    }

    interface Queries extends RowRepository<ClusterSparesRow, String> {

        List<ClusterSparesRow> findAllByOrderByCluster();
    }
}
