package dev.holdfast.benchmarks.failover;

import dev.holdfast.endtoend.DatabaseNode;
import dev.holdfast.endtoend.NetworkNamespace;
import dev.holdfast.endtoend.WriteTraffic;
import java.io.IOException;
import java.time.Duration;

/** A three-node PostgreSQL cluster managed by an HA system, with each node in its own network namespace. */
interface ClusterUnderTest extends AutoCloseable {

    /** Returns the name shown in the results. */
    String name();

    /** Called before each fault, when the cluster has fully recovered. */
    void prepare() throws Exception;

    String primary() throws Exception;

    DatabaseNode node(String node) throws IOException;

    NetworkNamespace network(String node);

    WriteTraffic.Target target();

    /** Restarts the processes of a crashed node. */
    void restartNode(String node) throws Exception;

    /** Requests a switchover, as an operator would. */
    void switchover() throws Exception;

    /**
     * Waits until another node is the primary or the former primary has been restarted.
     *
     * @param postmasterPid the postmaster PID of the former primary before the fault
     */
    void awaitNewPrimary(String formerPrimary, long postmasterPid, Duration timeout);

    /**
     * Waits until there is a primary and both standbys follow it, synchronously if the durability mode requires that.
     */
    void awaitRecovered(Duration timeout);

    /**
     * Returns what the system reports about the time since {@link #prepare}. Called after the cluster has recovered.
     */
    SelfReport selfReport() throws Exception;

    @Override
    void close() throws IOException;
}
