package dev.holdfast.quickstart.port;

import java.util.ArrayList;
import java.util.List;

/**
 * The ports of one quickstart. The offset is added to each default, so that several can run on one machine. Regions,
 * nodes and observers are numbered from 1.
 */
public record Ports(int offset) {

    public static final int OBSERVERS = 3;

    public static final int SAMPLE_NODES = 4;

    public static final int DATABASE_NODES = 3;
    public static final int STORE_NODES = 3;

    /** The number of regions in the multi-region topology. */
    public static final int REGIONS = 2;

    private static final int RESTART_HOOK = 9900;

    /** The largest offset at which every port is still valid. */
    public static final int MAX_OFFSET = 65_535 - RESTART_HOOK;

    public Ports {
        if (offset < 0 || offset > MAX_OFFSET) {
            throw new IllegalArgumentException(
                    "--port-offset must be between 0 and " + MAX_OFFSET + " (got " + offset + ")");
        }
    }

    /** Returns the ports of the quickstart whose control API has this port. */
    public static Ports withGatewayControl(int port) {
        return new Ports(port - new Ports(0).gatewayControl());
    }

    public int gateway() {
        return 8080 + offset;
    }

    public int gatewayControl() {
        return 9000 + offset;
    }

    /** Returns the data port of a region's gateway. */
    public int regionalGateway(int number) {
        return 8090 + number + offset;
    }

    /** Returns the control port of a region's gateway. */
    public int regionalControl(int number) {
        return 9000 + number + offset;
    }

    /** Returns the port of a region's host agent. */
    public int host(int number) {
        return 9410 + number + offset;
    }

    /** Returns the first port for application instances in a region. */
    public int firstInstance(int number) {
        return 8100 + 100 * number + offset;
    }

    public int region() {
        return 9101 + offset;
    }

    public int health(int observer) {
        return 9200 + observer + offset;
    }

    public int failover() {
        return 9301 + offset;
    }

    public int postgres() {
        return 9432 + offset;
    }

    /** Returns the agent port of a node of the highly available store. */
    public int storeAgent(int number) {
        return 9420 + number + offset;
    }

    /** Returns the PostgreSQL port of a node of the highly available store. */
    public int storeServer(int number) {
        return 9460 + number + offset;
    }

    public int etcd() {
        return 9479 + offset;
    }

    public int etcdPeer() {
        return 9480 + offset;
    }

    public int node(int number) {
        return 8080 + number + offset;
    }

    /** Returns the agent port of a database node. */
    public int agent(int number) {
        return 9400 + number + offset;
    }

    /** Returns the PostgreSQL port of a database node. */
    public int database(int number) {
        return 9440 + number + offset;
    }

    /** Returns the gateway port that routes to the database's primary. */
    public int databaseReadWrite() {
        return 9450 + offset;
    }

    /** Returns the gateway port that routes to the database's standbys. */
    public int databaseReadOnly() {
        return 9451 + offset;
    }

    /** Returns the port of the launcher's own HTTP server. */
    public int restartHook() {
        return RESTART_HOOK + offset;
    }

    public List<RequiredPort> requiredPorts() {
        List<RequiredPort> required = new ArrayList<>();
        required.add(new RequiredPort(gateway(), "the gateway"));
        required.add(new RequiredPort(gatewayControl(), "the control API"));
        for (int number = 1; number <= SAMPLE_NODES; number++) {
            required.add(new RequiredPort(node(number), "the sample node node-" + number));
        }
        required.add(new RequiredPort(region(), "region-service"));
        for (int observer = 1; observer <= OBSERVERS; observer++) {
            required.add(new RequiredPort(health(observer), "health-service-" + observer));
        }
        required.add(new RequiredPort(failover(), "failover-service"));
        required.add(new RequiredPort(postgres(), "PostgreSQL"));
        required.add(new RequiredPort(databaseReadWrite(), "the database's read-write listener"));
        required.add(new RequiredPort(databaseReadOnly(), "the database's read-only listener"));
        for (int number = 1; number <= DATABASE_NODES; number++) {
            required.add(new RequiredPort(agent(number), "the agent of the database node db-" + number));
            required.add(new RequiredPort(database(number), "the PostgreSQL server of the database node db-" + number));
        }
        for (int number = 1; number <= REGIONS; number++) {
            required.add(new RequiredPort(regionalGateway(number), "the gateway of region " + number));
            required.add(
                    new RequiredPort(regionalControl(number), "the control port of the gateway of region " + number));
            required.add(new RequiredPort(host(number), "the host of region " + number));
            required.add(new RequiredPort(firstInstance(number), "the first instance in region " + number));
        }
        for (int number = 1; number <= STORE_NODES; number++) {
            required.add(new RequiredPort(storeAgent(number), "the agent of the store node store-" + number));
            required.add(
                    new RequiredPort(storeServer(number), "the PostgreSQL server of the store node store-" + number));
        }
        required.add(new RequiredPort(etcd(), "etcd"));
        required.add(new RequiredPort(etcdPeer(), "the peer port of etcd"));
        required.add(new RequiredPort(restartHook(), "the restart hook of the sample nodes"));
        return List.copyOf(required);
    }

    /** A port and a human-readable description of its purpose. */
    public record RequiredPort(int port, String purpose) {}
}
