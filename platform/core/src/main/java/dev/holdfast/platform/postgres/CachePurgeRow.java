package dev.holdfast.platform.postgres;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.List;

@Entity
@Table(name = "cache_purge")
class CachePurgeRow extends WritableRow<String> {

    @Id
    @Column(name = "cluster_id")
    String cluster;

    long revision;

    @SuppressWarnings("NullAway.Init") // Hibernate fills the fields.
    CachePurgeRow() {}

    CachePurgeRow(ClusterId cluster, Revision revision, boolean isNew) {
        super(isNew);
        this.cluster = cluster.value();
        this.revision = revision.value();
    }

    @Override
    public String getId() {
        return cluster;
    }

    interface Queries extends RowRepository<CachePurgeRow, String> {

        List<CachePurgeRow> findAll();
    }
}
