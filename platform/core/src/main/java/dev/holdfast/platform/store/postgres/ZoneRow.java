package dev.holdfast.platform.store.postgres;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.util.List;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.Repository;

@Entity
@Table(name = "zone")
class ZoneRow {

    @EmbeddedId
    Key key;

    int position;

    @SuppressWarnings("NullAway.Init") // Hibernate fills the fields.
    ZoneRow() {}

    ZoneRow(RegionId region, ZoneId zone, int position) {
        this.key = new Key(zone.value(), region.value());
        this.position = position;
    }

    @Embeddable
    record Key(String id, @Column(name = "region_id") String region) {}

    interface Queries extends Repository<ZoneRow, Key> {

        @Query("from ZoneRow zone order by zone.key.region, zone.position")
        List<ZoneRow> findAllOrdered();

        @Query("from ZoneRow zone where zone.key.region = :region order by zone.position")
        List<ZoneRow> findByRegion(String region);
    }
}
