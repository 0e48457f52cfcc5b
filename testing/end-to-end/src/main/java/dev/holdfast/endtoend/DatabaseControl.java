package dev.holdfast.endtoend;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import tools.jackson.databind.JsonNode;

/** A PostgreSQL cluster of three, named {@code db}, as an operator has it through the control API. */
public final class DatabaseControl {

    static final String CLUSTER = "/api/v1/clusters/db";

    /**
     * In bytes; how far a candidate may be behind in async durability. Above what the writers write while nobody hears of it: as
     * long as their log is held back, or for a whole lease on a node that is cut off.
     */
    static final long MAXIMUM_LAG = 16 << 20;

    private static final int STANDBYS = 2;

    private final ControlApi control;

    DatabaseControl(ControlApi control) {
        this.control = control;
    }

    /** What acknowledged writes rely on. */
    public enum Durability {
        QUORUM,
        ASYNC
    }

    /** The primary as the API has it. */
    public JsonNode primary() throws IOException, InterruptedException {
        return control.get(CLUSTER + "/primary");
    }

    /** The node that is primary. */
    public String primaryNode() throws IOException, InterruptedException {
        return primary().path("primary").asString();
    }

    /** Grows whenever the primary may change. */
    public long epoch() throws IOException, InterruptedException {
        return primary().path("epoch").asLong();
    }

    /** The report of the newest failover or switchover. */
    public JsonNode newestReport() throws IOException, InterruptedException {
        return control.get("/api/v1/failovers?cluster=db&limit=1").path("items").path(0);
    }

    public void switchover() throws IOException, InterruptedException {
        control.post(CLUSTER + "/switchover");
    }

    /** Too many failovers by themselves would hold the next one back, as they should for everybody but a test. */
    public void acknowledgeFailovers() throws IOException, InterruptedException {
        control.post(CLUSTER + "/failover/acknowledge");
    }

    /** Declares the durability, and returns when it is in force and the cluster is whole. */
    public void declare(Durability durability, Duration limit) throws IOException, InterruptedException {
        control.patch(
                CLUSTER,
                "{\"postgresql\": {\"failover\": {\"durability\": \"" + durability + "\", \"maximumLagOnFailover\": "
                        + MAXIMUM_LAG + "}}}");
        await("writes rely on what is declared")
                .atMost(limit)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> {
                    JsonNode primary = primary();
                    return durability(primary) == durability && isWhole(primary);
                });
    }

    /** Waits until another node than that one is primary. Doesn't ask often: the services have better to do then. */
    public void awaitReplaced(String former, Duration limit) {
        await("another node than " + former + " is primary")
                .atMost(limit)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> !primaryNode().equals(former));
    }

    /**
     * Waits until there is a primary, nothing runs, and both others hold every write. In async durability, where nobody has to,
     * until former primaries follow, and it is known what was lost with them.
     */
    public void awaitWhole(Duration limit) {
        await("the database has a primary and two standbys")
                .atMost(limit)
                .pollInterval(Duration.ofMillis(100))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> isWhole(primary()));
    }

    private static boolean isWhole(JsonNode primary) {
        return primary.path("phase").asString().equals("STEADY")
                && primary.path("openLosses").isEmpty()
                && (durability(primary) == Durability.ASYNC
                        || primary.path("claimed").path("standbys").size() == STANDBYS);
    }

    private static Durability durability(JsonNode primary) {
        return Durability.valueOf(primary.path("durability").asString());
    }
}
