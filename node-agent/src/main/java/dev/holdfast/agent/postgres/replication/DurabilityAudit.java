package dev.holdfast.agent.postgres.replication;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.UpgradeNames;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.model.id.DnsLabel;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.SlotName;
import dev.holdfast.model.replication.SyncQuorum;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Checks that a commit is acknowledged only after the synchronous quorum has flushed it. Not thread-safe. */
public final class DurabilityAudit {

    private static final String SENDERS = """
            SELECT r.pid, r.application_name, coalesce(s.slot_name::text, '') AS slot_name,
                coalesce(host(r.client_addr), 'a Unix-domain socket') AS client
            FROM pg_stat_replication AS r LEFT JOIN pg_replication_slots AS s ON s.active_pid = r.pid
            WHERE r.state IN ('catchup', 'streaming')""";

    /** The catalog is shared by all databases. The limit bounds the report. An upgrade finds its own losses. */
    private static final String SUBSCRIPTIONS =
            "SELECT DISTINCT subname FROM pg_subscription WHERE subenabled AND subname <> '" + UpgradeNames.NAME
                    + "' ORDER BY subname LIMIT 20";

    private final LocalServer local;
    private final CommitSettingAudit commitSetting;
    private List<Sender> suspects = List.of();
    private volatile List<String> subscriptions = List.of();

    public DurabilityAudit(LocalServer local) {
        this.local = local;
        this.commitSetting = new CommitSettingAudit(local);
    }

    /** A WAL sender; {@code slot} is empty if it uses none. */
    private record Sender(int pid, String name, String slot, String client) {

        /** PostgreSQL counts every connection with a listed name, in any letter case. */
        boolean countsToward(SyncQuorum quorum) {
            return quorum.standbys().stream().map(NodeId::value).anyMatch(name::equalsIgnoreCase);
        }

        /** A slot has at most one sender, so each name that uses its own slot belongs to one server. */
        boolean isForeign(SyncQuorum quorum) {
            boolean usesOwnSlot = name.matches(DnsLabel.PATTERN) && slot.equals(SlotName.of(new NodeId(name)));
            boolean isClone = name.equals(PostgresClient.APPLICATION_NAME);
            return !usesOwnSlot && (countsToward(quorum) || (slot.startsWith(SlotName.PREFIX) && !isClone));
        }
    }

    /**
     * Records that the server, in either role, reports WAL as flushed that a power failure would lose.
     *
     * @throws PostgresException if the server cannot be queried. A setting of {@code off} is recorded as drift instead
     */
    public void checkFsync() throws PostgresException {
        if (local.queryValue("SHOW fsync").equals(Optional.of("off"))) {
            local.driftLog().record("fsync is off, so a power failure can lose flushed WAL. Set it to on", true);
        }
    }

    /**
     * Reads the enabled subscriptions. A standby has them too, and knows them after its primary has failed.
     *
     * @throws PostgresException if the server cannot be queried; the previous result is kept
     */
    public void checkSubscriptions() throws PostgresException {
        subscriptions =
                List.copyOf(local.withConnection(connection -> PostgresClient.queryStrings(connection, SUBSCRIPTIONS)));
    }

    /** Returns the result of the last successful {@link #checkSubscriptions}. Thread-safe. */
    public List<String> subscriptions() {
        return subscriptions;
    }

    /**
     * On a primary, records weakened settings, and terminates WAL senders that use the name or the slot of a standby.
     *
     * @throws PostgresException if the server cannot be queried, which leaves the remaining checks undone
     */
    public void run(SyncQuorum quorum) throws PostgresException {
        if (!quorum.guaranteesNothing()) {
            commitSetting.run();
        }
        List<Sender> previous = suspects;
        suspects = local.withConnection(DurabilityAudit::querySenders).stream()
                .filter(sender -> sender.isForeign(quorum))
                .toList();
        for (Sender sender : suspects) {
            // The two views are not read atomically, so a sender that is just exiting can appear to have no slot.
            if (previous.contains(sender)) {
                terminateSender(sender, quorum);
            }
        }
    }

    private void terminateSender(Sender sender, SyncQuorum quorum) throws PostgresException {
        String drift = "Terminated a replication connection from " + sender.client()
                + " that used the name or slot of a standby (application_name \"" + sender.name()
                + "\", slot \"" + sender.slot() + "\"). Give that client its own name and slot";
        local.driftLog().record(drift, sender.countsToward(quorum));
        local.queryValue("SELECT pg_terminate_backend(pid) FROM pg_stat_replication WHERE pid = ?", sender.pid());
    }

    private static List<Sender> querySenders(Connection connection) throws SQLException {
        return PostgresClient.query(
                connection,
                SENDERS,
                (row, _) -> new Sender(
                        row.getInt("pid"),
                        row.getString("application_name"),
                        row.getString("slot_name"),
                        row.getString("client")));
    }
}
