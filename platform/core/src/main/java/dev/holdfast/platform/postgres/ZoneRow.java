package dev.holdfast.platform.postgres;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.util.List;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

@Entity
@Table(name = "zone")
class ZoneRow extends WritableRow<ZoneRow.Key> {

    @EmbeddedId
    Key key;

    int position;

    @SuppressWarnings("NullAway.Init") // Hibernate fills the fields.
    ZoneRow() {}

    ZoneRow(RegionId region, ZoneId zone, int position, boolean isNew) {
        super(isNew);
        this.key = new Key(zone.value(), region.value());
        this.position = position;
    }

    @Override
    public ZoneRow.Key getId() {
        return key;
    }

    @Embeddable
    record Key(String id, @Column(name = "region_id") String region) {}

    interface Queries extends RowRepository<ZoneRow, Key> {

        @Query("from ZoneRow zone order by zone.key.region, zone.position")
        List<ZoneRow> findAllOrdered();

        @Query("from ZoneRow zone where zone.key.region = :region order by zone.position")
        List<ZoneRow> findByRegion(String region);

        @Modifying(clearAutomatically = true)
        @Query("delete from ZoneRow zone where zone.key.region = :region and zone.key.id not in :zones")
        void deleteAllExcept(String region, List<String> zones);
    }
}
