package dev.holdfast.endtoend;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import tools.jackson.databind.JsonNode;

/** Operates the three-node PostgreSQL cluster {@code db} through the control API. */
public final class DatabaseControl {

    static final String CLUSTER = "/api/v1/clusters/db";

    /**
     * Maximum candidate lag in bytes with async durability. It exceeds the unreplicated WAL that the writers produce
     * while the WAL senders are frozen, or during a whole lease on a partitioned node.
     */
    static final long MAXIMUM_LAG = 16 << 20;

    private static final int STANDBYS = 2;

    private final ControlApi control;

    DatabaseControl(ControlApi control) {
        this.control = control;
    }

    /** Durability mode of the cluster. */
    public enum Durability {
        QUORUM,
        ASYNC
    }

    /** Returns the cluster's primary resource. */
    public JsonNode primary() throws IOException, InterruptedException {
        return control.get(CLUSTER + "/primary");
    }

    /** Returns the ID of the primary node. */
    public String primaryNode() throws IOException, InterruptedException {
        return primary().path("primary").asString();
    }

    /** Returns the epoch, which increases whenever the primary may change. */
    public long epoch() throws IOException, InterruptedException {
        return primary().path("epoch").asLong();
    }

    /** Returns the report of the latest failover or switchover. */
    public JsonNode latestReport() throws IOException, InterruptedException {
        return control.get("/api/v1/failovers?cluster=db&limit=1").path("items").path(0);
    }

    public void switchover() throws IOException, InterruptedException {
        control.post(CLUSTER + "/switchover");
    }

    /** Requests a switchover to the node with the given ID. */
    public void switchover(String target) throws IOException, InterruptedException {
        control.post(CLUSTER + "/switchover", "{\"target\": \"" + target + "\"}");
    }

    /** Acknowledges earlier automatic failovers. Too many of them would block the next one. */
    public void acknowledgeFailovers() throws IOException, InterruptedException {
        control.post(CLUSTER + "/failover/acknowledge");
    }

    /** Sets the durability, and waits until it is in effect and the cluster is healthy. */
    public void setDurability(Durability durability, Duration timeout) throws IOException, InterruptedException {
        control.patch(
                CLUSTER,
                "{\"type\": \"POSTGRESQL\", \"failover\": {\"durability\": \"" + durability
                        + "\", \"maximumLagOnFailover\": " + MAXIMUM_LAG + "}}");
        await("the declared durability is in effect")
                .atMost(timeout)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> {
                    JsonNode primary = primary();
                    return durability(primary) == durability && isHealthy(primary, STANDBYS);
                });
    }

    /** Waits until a different node is the primary. Polls slowly to leave CPU time for the failover. */
    public void awaitPrimaryReplaced(String formerPrimary, Duration timeout) {
        await("a node other than " + formerPrimary + " is the primary")
                .atMost(timeout)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> !primaryNode().equals(formerPrimary));
    }

    /**
     * Waits until the primary is steady and both standbys are in the synchronous quorum. With async durability, waits
     * instead until former primaries have rejoined and their data loss has been measured.
     */
    public void awaitHealthy(Duration timeout) {
        await("the database has a primary and two standbys")
                .atMost(timeout)
                .pollInterval(Duration.ofMillis(100))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> isHealthy(primary(), STANDBYS));
    }

    static boolean isHealthy(JsonNode primary, int standbys) {
        return primary.path("phase").asString().equals("STEADY")
                && primary.path("pendingDataLossChecks").isEmpty()
                && (durability(primary) == Durability.ASYNC
                        || primary.path("guaranteed").path("standbys").size() == standbys);
    }

    private static Durability durability(JsonNode primary) {
        return Durability.valueOf(primary.path("durability").asString());
    }
}
