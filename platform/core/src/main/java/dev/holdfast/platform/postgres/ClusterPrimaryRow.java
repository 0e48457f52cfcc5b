package dev.holdfast.platform.postgres;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.Hold;
import dev.holdfast.model.replication.HookRuns;
import dev.holdfast.model.replication.ListenerRedirect;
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

@Entity
@Table(name = "cluster_primary")
class ClusterPrimaryRow extends WritableRow<String> {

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
    String hooks;

    @ColumnTransformer(write = "cast(? as jsonb)")
    @Nullable
    String redirect;

    @ColumnTransformer(write = "cast(? as jsonb)")
    @Nullable
    String holds;

    long version;

    @SuppressWarnings("NullAway.Init") // Hibernate fills the fields.
    ClusterPrimaryRow() {}

    ClusterPrimaryRow(ClusterPrimary primary, Optional<ClusterPrimaryRow> stored) {
        super(stored.isEmpty());
        this.cluster = primary.cluster().value();
        this.record = ColumnCodec.rewrite(stored.map(row -> row.record), primary.record(), PrimaryRecord.class);
        this.paused = primary.paused()
                .map(pause -> ColumnCodec.rewrite(stored.map(row -> row.paused), pause, ClusterPrimary.Pause.class))
                .orElse(null);
        this.scheduled = primary.scheduled()
                .map(switchover ->
                        ColumnCodec.rewrite(stored.map(row -> row.scheduled), switchover, ScheduledSwitchover.class))
                .orElse(null);
        this.hooks = ColumnCodec.rewrite(stored.map(row -> row.hooks), primary.hooks(), HookRuns.class);
        this.redirect = primary.redirect()
                .map(target -> ColumnCodec.rewrite(stored.map(row -> row.redirect), target, ListenerRedirect.class))
                .orElse(null);
        this.holds = primary.holds().isEmpty()
                ? null
                : ColumnCodec.rewrite(
                        stored.map(row -> row.holds), primary.holds().toArray(Hold[]::new), Hold[].class);
        this.version = primary.version().value();
    }

    @Override
    public String getId() {
        return cluster;
    }

    ClusterPrimary toPrimary() {
        return new ClusterPrimary(
                new ClusterId(cluster),
                ColumnCodec.read(record, PrimaryRecord.class),
                Optional.ofNullable(paused).map(json -> ColumnCodec.read(json, ClusterPrimary.Pause.class)),
                Optional.ofNullable(scheduled).map(json -> ColumnCodec.read(json, ScheduledSwitchover.class)),
                ColumnCodec.read(hooks, HookRuns.class),
                Optional.ofNullable(redirect).map(json -> ColumnCodec.read(json, ListenerRedirect.class)),
                holds == null ? List.of() : List.of(ColumnCodec.read(holds, Hold[].class)),
                new Revision(version));
    }

    interface Queries extends RowRepository<ClusterPrimaryRow, String> {

        List<ClusterPrimaryRow> findAllByOrderByCluster();
    }
}
