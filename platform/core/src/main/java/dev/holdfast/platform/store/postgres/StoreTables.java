package dev.holdfast.platform.store.postgres;

import jakarta.persistence.EntityManager;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Provides access to the tables. All components participate in the current transaction. */
record StoreTables(
        EntityManager entities,
        JdbcClient jdbc,
        RegionRepository regions,
        ZoneRepository zones,
        ClusterRepository clusters,
        NodeRepository nodes,
        NodeHealthRepository health,
        OpinionRepository opinions,
        JournalRepository journal,
        OperationRepository operations,
        ClusterPrimaryRepository primaries,
        ClusterSparesRepository spares,
        ClusterTrafficRepository traffic,
        ResourceRepository resources) {}
