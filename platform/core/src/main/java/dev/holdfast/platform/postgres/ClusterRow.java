package dev.holdfast.platform.postgres;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.List;
import java.util.Optional;
import org.hibernate.annotations.ColumnTransformer;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

@Entity
@Table(name = "cluster")
class ClusterRow extends WritableRow<String> {

    @Id
    String id;

    @ColumnTransformer(write = "cast(? as jsonb)")
    String settings;

    long version;

    @SuppressWarnings("NullAway.Init") // Hibernate fills the fields.
    ClusterRow() {}

    ClusterRow(Cluster cluster, Optional<ClusterRow> stored, ColumnCipher cipher) {
        super(stored.isEmpty());
        this.id = cluster.id().value();
        this.settings = cipher.encrypt(ColumnCodec.rewrite(
                stored.map(row -> cipher.decrypt(row.settings)), cluster.spec(), ClusterSpec.class));
        this.version = cluster.version().value();
    }

    @Override
    public String getId() {
        return id;
    }

    Cluster toCluster(ColumnCipher cipher) {
        return new Cluster(
                new ClusterId(id),
                ColumnCodec.read(cipher.decrypt(settings), ClusterSpec.class),
                new Revision(version));
    }

    interface Queries extends RowRepository<ClusterRow, String> {

        List<ClusterRow> findAllByOrderById();

        @Query("select id from ClusterRow")
        List<String> findAllIds();

        @Modifying(clearAutomatically = true)
        @Query("delete from ClusterRow where id = :id")
        void deleteById(String id);
    }
}
