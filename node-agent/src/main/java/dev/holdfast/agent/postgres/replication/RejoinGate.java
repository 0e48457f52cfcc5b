package dev.holdfast.agent.postgres.replication;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.clone.LeftoverWalArchiver;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.wal.TwoPhaseFiles;
import dev.holdfast.model.postgres.NodeProblem;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The conditions that a data directory must meet before its server starts: WAL that waits for the archive is safe from a
 * standby's restartpoints, and recovery will load every prepared transaction.
 *
 * <p>{@link LocalServer} runs the gate before each start, and the gate depends only on files. It therefore applies whether
 * the data is unchanged, rewound or cloned, and after any interruption.
 */
public final class RejoinGate implements LocalServer.StartupTask {

    private static final Logger log = LoggerFactory.getLogger(RejoinGate.class);

    private static final String PROBLEM_SOURCE = "prepared transactions";

    /** The view shows only the lower half of an ID. */
    private static final String IS_NOT_LOADED = """
            SELECT 1 FROM (SELECT ?::bigint AS id) AS file
            WHERE NOT EXISTS (SELECT FROM pg_prepared_xacts WHERE transaction::text::bigint = id & 4294967295)
                AND pg_xact_status(id::text::xid8) = 'aborted'""";

    private final LocalServer local;
    private final LeftoverWalArchiver archiver;
    private final TwoPhaseFiles twoPhaseFiles;

    /** Stands in for the mark in the data directory while the disk is full. */
    private volatile boolean checkedAtLastStart;

    public RejoinGate(LocalServer local, LeftoverWalArchiver archiver) {
        this.local = local;
        this.archiver = archiver;
        this.twoPhaseFiles = new TwoPhaseFiles(local.dataDirectory().path());
    }

    /**
     * Prepares the stopped server's data for a start.
     *
     * @throws PostgresException if waiting WAL can neither be saved nor archived, or the two-phase state files cannot be
     *     checked. The server must not be started then
     * @throws InterruptedException if interrupted while WAL is saved or archived; the next call continues
     */
    @Override
    public void run() throws PostgresException, InterruptedException {
        if (local.dataDirectory().mayHaveStandbySignal()) {
            archiver.secureUnarchivedWal();
        }
        checkedAtLastStart = twoPhaseFiles.removeNewerThanCheckpoint();
        try {
            local.dataDirectory().markTwoPhaseChecked(checkedAtLastStart);
        } catch (PostgresException e) {
            log.warn("Cannot record the check of the two-phase state files: {}", e.getMessage());
        }
    }

    /** Sets the timeline of the primary that this node joins. The node's WAL of earlier timelines is final. */
    void setUpstreamTimeline(long timeline) {
        archiver.setUpstreamTimeline(timeline);
    }

    /**
     * Checks a running server whose two-phase state was not checked when it started, as with version 0.1.0 or a copy
     * without WAL. A primary that lacks a transaction is reported as a problem of the node.
     *
     * @return whether the server is a standby that may lack a prepared transaction until it is restarted
     * @throws PostgresException if the files cannot be listed, the server cannot be queried, or the result cannot be
     *     recorded
     */
    public boolean auditTwoPhaseState() throws PostgresException {
        if (checkedAtLastStart || local.dataDirectory().isTwoPhaseChecked()) {
            local.problems().clear(PROBLEM_SOURCE);
            return false;
        }
        List<Long> transactions = twoPhaseFiles.transactionIds();
        if (!transactions.isEmpty() && local.observe().inRecovery()) {
            return true; // A standby does not show its prepared transactions.
        }
        List<NodeProblem> problems = new ArrayList<>();
        for (long transaction : transactions) {
            if (local.queryValue(IS_NOT_LOADED, Long.toString(transaction)).isPresent()) {
                problems.add(new NodeProblem(
                        NodeProblem.Type.MISCONFIGURED,
                        "has not loaded prepared transaction " + transaction + " from pg_twophase. Restart the node,"
                                + " and check the transaction's changes after you commit it"));
            }
        }
        local.problems().update(PROBLEM_SOURCE, problems);
        local.dataDirectory().markTwoPhaseChecked(problems.isEmpty());
        return false;
    }
}
