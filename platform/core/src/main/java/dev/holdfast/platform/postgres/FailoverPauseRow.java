package dev.holdfast.platform.postgres;

import dev.holdfast.model.id.Revision;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.GlobalPause;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.Optional;
import org.hibernate.annotations.ColumnTransformer;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

@Entity
@Table(name = "failover_pause")
class FailoverPauseRow extends WritableRow<Boolean> {

    /** The key of the only row. */
    static final boolean KEY = true;

    @Id
    boolean singleton = KEY;

    @ColumnTransformer(write = "cast(? as jsonb)")
    String pause;

    long version;

    @SuppressWarnings("NullAway.Init") // Hibernate fills the fields.
    FailoverPauseRow() {}

    FailoverPauseRow(GlobalPause given, Optional<FailoverPauseRow> stored) {
        super(stored.isEmpty());
        this.pause = ColumnCodec.rewrite(stored.map(row -> row.pause), given.pause(), ClusterPrimary.Pause.class);
        this.version = given.version().value();
    }

    @Override
    public Boolean getId() {
        return singleton;
    }

    GlobalPause toPause() {
        return new GlobalPause(ColumnCodec.read(pause, ClusterPrimary.Pause.class), new Revision(version));
    }

    interface Queries extends RowRepository<FailoverPauseRow, Boolean> {

        @Modifying(clearAutomatically = true)
        @Query("delete from FailoverPauseRow")
        void deleteAll();
    }
}
