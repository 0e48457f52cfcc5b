package dev.holdfast.failover.agent;

import dev.holdfast.failover.driver.Driver;
import dev.holdfast.failover.promotion.AgentReport;
import dev.holdfast.failover.promotion.Order;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.model.topology.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Drives PostgreSQL servers by the agents beside them. */
public final class PostgresDriver implements Driver {

    private final AgentWatch watch;
    private final AgentOrders orders;
    private Addresses addresses = Addresses.of(List.of());

    public PostgresDriver(AgentWatch watch, AgentOrders orders) {
        this.watch = watch;
        this.orders = orders;
    }

    @Override
    public boolean fits(ClusterSettings settings) {
        return settings.postgresql().isPresent();
    }

    @Override
    public void follow(ClusterState.Members members, Optional<PrimaryRecord> record) {
        addresses = Addresses.of(members.nodes());
        watch.follow(
                addresses.agents(), record.map(known -> known.number().epoch()).orElse(0L));
    }

    @Override
    public Map<NodeId, AgentReport> reports(ClusterState.Members members, Optional<PrimaryRecord> record) {
        return watch.reports();
    }

    @Override
    public boolean hasAskedAll() {
        return watch.hasAskedAll();
    }

    @Override
    public void give(Order order, Outcome outcome) {
        orders.give(order, addresses, outcome::ended);
    }

    @Override
    public void close() {
        watch.close();
    }
}
