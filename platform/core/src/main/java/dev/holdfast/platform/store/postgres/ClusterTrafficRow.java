package dev.holdfast.platform.store.postgres;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.traffic.ClusterTraffic;
import dev.holdfast.model.traffic.Fault;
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
@Table(name = "cluster_traffic")
class ClusterTrafficRow {

    @Id
    @Column(name = "cluster_id")
    String cluster;

    @ColumnTransformer(write = "cast(? as jsonb)")
    @Nullable
    String fault;

    @Column(name = "cache_purged")
    long cachePurged;

    long version;

    @SuppressWarnings("NullAway.Init") // Hibernate fills the fields.
    ClusterTrafficRow() {}

    ClusterTrafficRow(ClusterTraffic traffic) {
        this.cluster = traffic.cluster().value();
        this.fault = traffic.fault().map(ColumnCodec::write).orElse(null);
        this.cachePurged = traffic.cachePurged().value();
        this.version = traffic.version().value();
    }

    ClusterTraffic toTraffic() {
        return new ClusterTraffic(
                new ClusterId(cluster),
                Optional.ofNullable(fault).map(json -> ColumnCodec.read(json, Fault.class)),
                new Revision(cachePurged),
                new Revision(version));
    }

    interface Queries extends Repository<ClusterTrafficRow, String> {

        List<ClusterTrafficRow> findAllByOrderByCluster();
    }
}
