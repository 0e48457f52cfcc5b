package dev.holdfast.platform.store.postgres;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.HookRuns;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.ScheduledSwitchover;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.List;
import java.util.Optional;
import org.hibernate.annotations.ColumnTransformer;
import org.jspecify.annotations.Nullable;
import org.springframework.data.repository.Repository;

@Entity
@Table(name = "cluster_primary")
class ClusterPrimaryRow {

    @Id
    @Column(name = "cluster_id")
    String cluster;

    @ColumnTransformer(write = "cast(? as jsonb)")
    String record;

    @ColumnTransformer(write = "cast(? as jsonb)")
    @Nullable
    String paused;

    @ColumnTransformer(write = "cast(? as jsonb)")
    @Nullable
    String scheduled;

    @ColumnTransformer(write = "cast(? as jsonb)")
    @Nullable
    String hooks;

    long version;

    @SuppressWarnings("NullAway.Init") // Hibernate fills the fields.
    ClusterPrimaryRow() {}

    ClusterPrimaryRow(ClusterPrimary primary) {
        this.cluster = primary.cluster().value();
        this.record = ColumnCodec.write(primary.record());
        this.paused = primary.paused().map(ColumnCodec::write).orElse(null);
        this.scheduled = primary.scheduled().map(ColumnCodec::write).orElse(null);
        this.hooks = primary.hooks().equals(HookRuns.NONE) ? null : ColumnCodec.write(primary.hooks());
        this.version = primary.version().value();
    }

    ClusterPrimary toPrimary() {
        return new ClusterPrimary(
                new ClusterId(cluster),
                ColumnCodec.read(record, PrimaryRecord.class),
                Optional.ofNullable(paused).map(json -> ColumnCodec.read(json, ClusterPrimary.Pause.class)),
                Optional.ofNullable(scheduled).map(json -> ColumnCodec.read(json, ScheduledSwitchover.class)),
                hooks == null ? HookRuns.NONE : ColumnCodec.read(hooks, HookRuns.class),
                new Revision(version));
    }

    interface Queries extends Repository<ClusterPrimaryRow, String> {

        List<ClusterPrimaryRow> findAllByOrderByCluster();
    }
}
