package dev.holdfast.platform.postgres;

import org.springframework.jdbc.core.simple.JdbcClient;

/** Provides access to the tables. All components participate in the current transaction. */
record StoreRepositories(
        JdbcClient jdbc,
        RegionRow.Queries regions,
        ZoneRow.Queries zones,
        ClusterRow.Queries clusters,
        NodeRow.Queries nodes,
        NodeHealthRow.Queries health,
        OpinionRow.Queries opinions,
        JournalRow.Queries journal,
        OperationRow.Queries operations,
        ClusterPrimaryRow.Queries primaries) {}
