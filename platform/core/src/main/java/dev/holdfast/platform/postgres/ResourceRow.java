package dev.holdfast.platform.postgres;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.store.ResourceType;
import dev.holdfast.platform.store.StoredResource;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.Limit;
import org.springframework.data.domain.Sort;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import tools.jackson.databind.JsonNode;

@Entity
@Table(name = "resource")
class ResourceRow {

    @EmbeddedId
    Key id;

    @Column(name = "cluster_id")
    @Nullable
    String cluster;

    @Column(name = "region_id")
    @Nullable
    String region;

    @Column(name = "parent_kind")
    @Nullable
    String parentKind;

    @Column(name = "parent_key")
    @Nullable
    String parentKey;

    String document;

    long version;

    @SuppressWarnings("NullAway.Init") // Hibernate fills the fields.
    ResourceRow() {}

    <T> ResourceRow(ResourceType<T> type, T value, Optional<String> storedDocument, ColumnCipher cipher) {
        Optional<ResourceType.Id> parent = type.parent().apply(value);
        this.id = Key.of(type.idOf(value));
        this.cluster = type.cluster().apply(value).map(ClusterId::value).orElse(null);
        this.region = type.region().apply(value).map(RegionId::value).orElse(null);
        this.parentKind = parent.map(ResourceType.Id::kind).orElse(null);
        this.parentKey = parent.map(ResourceType.Id::key).orElse(null);
        this.document =
                cipher.encrypt(ColumnCodec.rewrite(storedDocument.map(cipher::decrypt), value, type.javaType()));
        this.version = type.version().apply(value).value();
    }

    <T> T toResource(ResourceType<T> type, ColumnCipher cipher) {
        return ColumnCodec.read(cipher.decrypt(document), type.javaType());
    }

    StoredResource toStoredResource(ColumnCipher cipher) {
        return new StoredResource(
                new ResourceType.Id(id.kind(), id.name()),
                Optional.ofNullable(cluster).map(ClusterId::new),
                Optional.ofNullable(region).map(RegionId::new),
                parentKind == null || parentKey == null
                        ? Optional.empty()
                        : Optional.of(new ResourceType.Id(parentKind, parentKey)),
                ColumnCodec.read(cipher.decrypt(document), JsonNode.class),
                new Revision(version));
    }

    @Embeddable
    record Key(String kind, @Column(name = "key") String name) {

        static Key of(ResourceType.Id id) {
            return new Key(id.kind(), id.key());
        }
    }

    interface Queries extends RowRepository<ResourceRow, Key> {

        @Query("select r from ResourceRow r where r.id.kind = :kind and r.id.name >= :lower and r.id.name < :upper")
        List<ResourceRow> findRange(String kind, String lower, String upper, Sort sort, Limit limit);

        @Query("select r from ResourceRow r order by r.id.kind, r.id.name")
        List<ResourceRow> findAllOrdered();

        @Query(nativeQuery = true, value = "SELECT * FROM resource WHERE kind = :kind AND key = ANY(:keys)")
        List<ResourceRow> findByKeys(String kind, @Nullable String[] keys);

        /** Writes rows of one kind. Each array has one element for each row. */
        @Modifying(clearAutomatically = true)
        @Query(nativeQuery = true, value = """
                INSERT INTO resource (kind, version, key, cluster_id, region_id, parent_kind, parent_key, document)
                SELECT :kind, :version, * FROM unnest(:keys, :cluster, :region, :parentKind, :parentKey,
                    CAST(:document AS jsonb[]))
                ON CONFLICT (kind, key) DO UPDATE SET cluster_id = excluded.cluster_id,
                    region_id = excluded.region_id, parent_kind = excluded.parent_kind,
                    parent_key = excluded.parent_key, document = excluded.document, version = excluded.version""")
        void upsertAll(
                String kind,
                long version,
                @Nullable String[] keys,
                @Nullable String[] cluster,
                @Nullable String[] region,
                @Nullable String[] parentKind,
                @Nullable String[] parentKey,
                @Nullable String[] document);

        @Modifying(clearAutomatically = true)
        @Query(
                nativeQuery = true,
                value = "DELETE FROM resource WHERE (kind, key) IN (SELECT * FROM unnest(:kinds, :keys))")
        void deleteByKeys(@Nullable String[] kinds, @Nullable String[] keys);
    }
}
