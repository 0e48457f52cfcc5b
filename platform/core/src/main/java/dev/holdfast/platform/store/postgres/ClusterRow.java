package dev.holdfast.platform.store.postgres;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSettings;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.List;
import org.hibernate.annotations.ColumnTransformer;
import org.springframework.data.repository.Repository;

@Entity
@Table(name = "cluster")
class ClusterRow {

    @Id
    String id;

    @ColumnTransformer(write = "cast(? as jsonb)")
    String settings;

    long version;

    @SuppressWarnings("NullAway.Init") // Hibernate fills the fields.
    ClusterRow() {}

    ClusterRow(Cluster cluster) {
        this.id = cluster.id().value();
        this.settings = ColumnCodec.write(cluster.settings());
        this.version = cluster.version().value();
    }

    Cluster toCluster() {
        return new Cluster(new ClusterId(id), ColumnCodec.read(settings, ClusterSettings.class), new Revision(version));
    }

    interface Queries extends Repository<ClusterRow, String> {

        List<ClusterRow> findAllByOrderById();
    }
}
