package dev.holdfast.platform.postgres;

import static dev.holdfast.platform.postgres.PostgresChange.column;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.store.CoreResources;
import dev.holdfast.platform.store.ResourceQuery;
import dev.holdfast.platform.store.ResourceType;
import dev.holdfast.platform.store.StoredResource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Reads and writes the JSON documents of resources. Each of the {@link CoreResources} has the table that version 0.1
 * uses. All other kinds share one table.
 */
enum ResourceTable {
    RESOURCE(
            "DELETE FROM resource WHERE kind = :kind AND key = ANY(:keys)",
            "SELECT key, document, version FROM resource WHERE kind = :kind",
            """
            INSERT INTO resource (kind, key, cluster_id, region_id, parent_kind, parent_key, document, version)
            SELECT * FROM %s""",
            """
            ON CONFLICT (kind, key) DO UPDATE SET cluster_id = excluded.cluster_id, region_id = excluded.region_id,
                parent_kind = excluded.parent_kind, parent_key = excluded.parent_key, document = excluded.document,
                version = excluded.version"""),
    CLUSTER_SPARES("DELETE FROM cluster_spares WHERE cluster_id = ANY(:keys)", """
            SELECT cluster_id, jsonb_build_object('cluster', cluster_id, 'epoch', epoch, 'active', active,
                'shortfall', shortfall, 'failing', failing, 'paused', paused, 'pendingWork', pending_work,
                'version', version) - CASE WHEN paused IS NULL THEN 'paused' ELSE '' END, version
            FROM cluster_spares""", """
            INSERT INTO cluster_spares (cluster_id, epoch, active, shortfall, failing, paused, pending_work, version)
            SELECT key, spares.*, version FROM %s, jsonb_to_record(document)
                AS spares (epoch bigint, active jsonb, shortfall integer, failing jsonb, paused jsonb, "pendingWork" jsonb)""", """
            ON CONFLICT (cluster_id) DO UPDATE SET epoch = excluded.epoch, active = excluded.active,
                shortfall = excluded.shortfall, failing = excluded.failing, paused = excluded.paused,
                pending_work = excluded.pending_work, version = excluded.version"""),
    CACHE_PURGE(
            "DELETE FROM cache_purge WHERE cluster_id = ANY(:keys)",
            "SELECT cluster_id, jsonb_build_object('cluster', cluster_id, 'version', revision), revision FROM cache_purge",
            "INSERT INTO cache_purge (cluster_id, revision) SELECT key, version FROM %s",
            "ON CONFLICT (cluster_id) DO UPDATE SET revision = excluded.revision"),
    FAILOVER_PAUSE(
            "DELETE FROM failover_pause",
            """
            SELECT 'global' COLLATE "C", jsonb_build_object('pause', pause, 'version', version), version
            FROM failover_pause""",
            "INSERT INTO failover_pause (pause, version) SELECT document -> 'pause', version FROM %s",
            "ON CONFLICT (singleton) DO UPDATE SET pause = excluded.pause, version = excluded.version"),
    ROUTING_CONTROL(
            "DELETE FROM routing_control WHERE id = ANY(:keys)",
            "SELECT id, control, version FROM routing_control",
            """
            INSERT INTO routing_control (id, region_id, cluster_id, control, version)
            SELECT key, region_id, cluster_id, document, version FROM %s""",
            "ON CONFLICT (id) DO UPDATE SET control = excluded.control, version = excluded.version");

    private static final String GIVEN = """
            unnest(:kind, :key, :cluster, :region, :parentKind, :parentKey, CAST(:document AS jsonb[]),
                CAST(:version AS bigint[]))
            AS given (kind, key, cluster_id, region_id, parent_kind, parent_key, document, version)""";

    /** A stored document, which is encrypted if it is in the shared table and the store has a key. */
    record Document(String key, String json, Revision version) {}

    private static final Map<String, ResourceTable> BY_KIND = Map.of(
            CoreResources.SPARES.kind(), CLUSTER_SPARES,
            CoreResources.CACHE_PURGE.kind(), CACHE_PURGE,
            CoreResources.PAUSE.kind(), FAILOVER_PAUSE,
            CoreResources.ROUTING_CONTROL.kind(), ROUTING_CONTROL);

    private final String delete;
    private final String select;
    private final String insert;
    private final String upsert;

    ResourceTable(String delete, String select, String insert, String onConflict) {
        this.delete = delete;
        this.select = "SELECT * FROM (" + select + ") AS stored (key, document, version) WHERE ";
        this.insert = insert.formatted(GIVEN);
        this.upsert = this.insert + " " + onConflict;
    }

    static ResourceTable of(String kind) {
        return BY_KIND.getOrDefault(kind, RESOURCE);
    }

    List<Document> find(JdbcClient jdbc, String kind, List<String> keys) {
        return read(jdbc.sql(select + "key = ANY(:keys)").param("keys", keys.toArray(String[]::new)), kind);
    }

    List<Document> find(JdbcClient jdbc, String kind, ResourceQuery query) {
        String order = query.descending() ? "DESC" : "ASC";
        return read(
                jdbc.sql(select + "key >= :from AND key < :to ORDER BY key " + order + " LIMIT :limit")
                        .params(Map.of("from", query.from(), "to", query.to(), "limit", query.limit())),
                kind);
    }

    private static List<Document> read(JdbcClient.StatementSpec query, String kind) {
        return query.param("kind", kind)
                .query((row, _) -> new Document(row.getString(1), row.getString(2), new Revision(row.getLong(3))))
                .list();
    }

    /**
     * Writes the rows in one statement. Foreign keys are checked at its end, so a resource may precede its parent.
     *
     * @param replace whether a row may already exist
     */
    void write(JdbcClient jdbc, Collection<StoredResource> rows, ColumnCipher cipher, boolean replace) {
        UnaryOperator<String> encrypt = this == RESOURCE ? cipher::encrypt : json -> json;
        jdbc.sql(replace ? upsert : insert)
                .param("kind", column(rows, row -> row.id().kind()))
                .param("key", column(rows, row -> row.id().key()))
                .param(
                        "cluster",
                        column(rows, row -> row.cluster().map(ClusterId::value).orElse(null)))
                .param(
                        "region",
                        column(rows, row -> row.region().map(RegionId::value).orElse(null)))
                .param(
                        "parentKind",
                        column(
                                rows,
                                row -> row.parent().map(ResourceType.Id::kind).orElse(null)))
                .param(
                        "parentKey",
                        column(
                                rows,
                                row -> row.parent().map(ResourceType.Id::key).orElse(null)))
                .param("document", column(rows, row -> encrypt.apply(ColumnCodec.write(row.document()))))
                .param("version", column(rows, row -> row.version().toString()))
                .update();
    }

    static void delete(JdbcClient jdbc, Collection<ResourceType.Id> ids) {
        ids.stream()
                .collect(Collectors.groupingBy(ResourceType.Id::kind))
                .forEach((kind, ofKind) -> jdbc.sql(of(kind).delete)
                        .param("kind", kind)
                        .param("keys", column(ofKind, ResourceType.Id::key))
                        .update());
    }
}
