package dev.holdfast.platform.postgres;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.topology.Region;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.List;
import org.hibernate.annotations.ColumnTransformer;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

@Entity
@Table(name = "region")
class RegionRow extends WritableRow<String> {

    @Id
    String id;

    @Column(name = "display_name")
    String displayName;

    @ColumnTransformer(write = "cast(? as jsonb)")
    String labels;

    long version;

    @SuppressWarnings("NullAway.Init") // Hibernate fills the fields.
    RegionRow() {}

    RegionRow(Region region, boolean isNew) {
        super(isNew);
        this.id = region.id().value();
        this.displayName = region.displayName();
        this.labels = ColumnCodec.write(region.labels());
        this.version = region.version().value();
    }

    @Override
    public String getId() {
        return id;
    }

    Region toRegion(List<ZoneRow> zones) {
        return new Region(
                new RegionId(id),
                displayName,
                zones.stream().map(zone -> new ZoneId(zone.key.id())).toList(),
                ColumnCodec.readLabels(labels),
                new Revision(version));
    }

    interface Queries extends RowRepository<RegionRow, String> {

        List<RegionRow> findAllByOrderById();

        @Modifying(clearAutomatically = true)
        @Query("delete from RegionRow where id = :id")
        void deleteById(String id);
    }
}
