package dev.holdfast.platform.postgres;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.Node;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hibernate.annotations.ColumnTransformer;
import org.jspecify.annotations.Nullable;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

@Entity
@Table(name = "node")
class NodeRow extends WritableRow<String> {

    @Id
    String id;

    @Column(name = "cluster_id")
    String cluster;

    @Column(name = "region_id")
    String region;

    @Column(name = "zone_id")
    String zone;

    String host;

    int port;

    int weight;

    @ColumnTransformer(write = "cast(? as jsonb)")
    String failover;

    @ColumnTransformer(write = "cast(? as jsonb)")
    String labels;

    @Enumerated(EnumType.STRING)
    @Column(name = "admin_state")
    AdminState adminState;

    @Column(name = "synchronized_in")
    @Nullable
    Long synchronizedIn;

    long version;

    @SuppressWarnings("NullAway.Init") // Hibernate fills the fields.
    NodeRow() {}

    NodeRow(Node node, Optional<NodeRow> stored) {
        super(stored.isEmpty());
        this.id = node.id().value();
        this.cluster = node.cluster().value();
        this.region = node.region().value();
        this.zone = node.zone().value();
        this.host = node.address().host();
        this.port = node.address().port();
        this.weight = node.weight();
        this.failover = ColumnCodec.rewrite(stored.map(row -> row.failover), node.failover(), FailoverTraits.class);
        this.labels = ColumnCodec.write(node.labels());
        this.adminState = node.adminState();
        this.synchronizedIn = node.synchronizedIn().orElse(null);
        this.version = node.version().value();
    }

    @Override
    public String getId() {
        return id;
    }

    /** Returns the fields as a map, for use in a batch statement. */
    Map<String, Object> columns() {
        Map<String, Object> columns = new HashMap<>();
        columns.put("id", id);
        columns.put("cluster", cluster);
        columns.put("region", region);
        columns.put("zone", zone);
        columns.put("host", host);
        columns.put("port", port);
        columns.put("weight", weight);
        columns.put("failover", ColumnCodec.readValues(failover));
        columns.put("labels", ColumnCodec.readLabels(labels));
        columns.put("adminState", adminState);
        if (synchronizedIn != null) {
            columns.put("synchronizedIn", synchronizedIn);
        }
        columns.put("version", version);
        return columns;
    }

    Node toNode() {
        return new Node(
                new NodeId(id),
                new ClusterId(cluster),
                new RegionId(region),
                new ZoneId(zone),
                new Endpoint(host, port),
                weight,
                ColumnCodec.read(failover, FailoverTraits.class),
                ColumnCodec.readLabels(labels),
                adminState,
                Optional.ofNullable(synchronizedIn),
                new Revision(version));
    }

    interface Queries extends RowRepository<NodeRow, String> {

        List<NodeRow> findAllByOrderById();

        List<NodeRow> findByClusterOrderById(String cluster);

        /** An array is a single bind parameter, regardless of the number of IDs. */
        @Query(nativeQuery = true, value = "SELECT * FROM node WHERE id = ANY(:ids) ORDER BY id")
        List<NodeRow> findByIds(String[] ids);

        /**
         * Writing the largest cluster row by row would hold the revision lock for seconds.
         *
         * @param rows a JSON array of {@link NodeRow#columns()}
         */
        @Modifying(clearAutomatically = true)
        @Query(nativeQuery = true, value = """
                INSERT INTO node (id, cluster_id, region_id, zone_id, host, port, weight, failover, labels,
                    admin_state, synchronized_in, version)
                SELECT id, cluster, region, zone, host, port, weight, failover, labels,
                    "adminState", "synchronizedIn", version
                FROM jsonb_to_recordset(CAST(:rows AS jsonb)) AS given (id text, cluster text, region text,
                    zone text, host text, port integer, weight integer, failover jsonb, labels jsonb,
                    "adminState" text, "synchronizedIn" bigint, version bigint)
                ON CONFLICT (id) DO UPDATE SET cluster_id = excluded.cluster_id,
                    region_id = excluded.region_id, zone_id = excluded.zone_id, host = excluded.host,
                    port = excluded.port, weight = excluded.weight, failover = excluded.failover,
                    labels = excluded.labels, admin_state = excluded.admin_state,
                    synchronized_in = excluded.synchronized_in, version = excluded.version""")
        void upsertAll(String rows);

        @Modifying(clearAutomatically = true)
        @Query(nativeQuery = true, value = "DELETE FROM node WHERE id = ANY(:ids)")
        void deleteByIds(String[] ids);
    }
}
