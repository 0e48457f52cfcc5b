package dev.holdfast.platform.store.postgres;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.List;
import org.springframework.data.repository.Repository;

@Entity
@Table(name = "cache_purge")
class CachePurgeRow {

    @Id
    @Column(name = "cluster_id")
    String cluster;

    long revision;

    @SuppressWarnings("NullAway.Init") // Hibernate fills the fields.
    CachePurgeRow() {}

    CachePurgeRow(ClusterId cluster, Revision revision) {
        this.cluster = cluster.value();
        this.revision = revision.value();
    }

    interface Queries extends Repository<CachePurgeRow, String> {

        List<CachePurgeRow> findAll();
    }
}
