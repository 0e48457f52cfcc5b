package dev.holdfast.agent.postgres.config;

import dev.holdfast.agent.postgres.LibpqQuoting;
import dev.holdfast.agent.postgres.ReplicationTls;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.postgres.SlotName;
import dev.holdfast.model.replication.SyncQuorum;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The content of {@code holdfast.conf}, the only settings file that the agent owns.
 *
 * @param listenAddresses the value of {@code listen_addresses}
 * @param parameters additional parameters from the user
 * @param upstreamConnection a standby's upstream; empty for a primary or a detached standby
 * @param standbyNames the value of {@code synchronous_standby_names}; empty keeps the user's value
 * @param restoreCommand the {@code restore_command}, set only while WAL is restored from the archive
 */
@RecordBuilder
public record ManagedSettings(
        String listenAddresses,
        Map<String, String> parameters,
        Optional<UpstreamConnection> upstreamConnection,
        Optional<String> standbyNames,
        Optional<String> restoreCommand)
        implements ManagedSettingsBuilder.With {

    /** Creates settings without a {@code restore_command}. */
    public ManagedSettings(
            String listenAddresses,
            Map<String, String> parameters,
            Optional<UpstreamConnection> upstreamConnection,
            Optional<String> standbyNames) {
        this(listenAddresses, parameters, upstreamConnection, standbyNames, Optional.empty());
    }

    /**
     * The value on a standby. It lists a name that no node can have, so that commits wait from the moment of promotion
     * until the real quorum is in effect. This is set in advance, because a separate PostgreSQL process enables the
     * waiting some time after a reload.
     */
    public static final String UNSATISFIABLE_QUORUM = "ANY 1 (\"holdfast nobody\")";

    private static final String PLACEHOLDER_STANDBY = "\"holdfast nobody\"";

    private static final Pattern QUOTED_NODE = Pattern.compile("\"([a-z0-9-]+)\"");

    /** The parameter that lists the standbys for which consumers of failover slots wait. */
    public static final String STANDBY_SLOTS = "synchronized_standby_slots";

    public static final String FILE = "holdfast.conf";

    /** Detects a network partition between servers within about ten seconds instead of the default two hours. */
    public static final String KEEPALIVES = " keepalives_idle=3 keepalives_interval=2 keepalives_count=3";

    /**
     * Relative to the data directory. Base backups omit files with this prefix (PostgreSQL manual, "Backing Up the Data
     * Directory"), so a server started from one cannot connect as this node and acknowledge commits in its place.
     */
    static final String PASSWORD_FILE = "pgsql_tmp.holdfast.pgpass";

    /** Appended to {@code postgresql.conf} once. */
    static final String INCLUDE = "include_if_exists = '" + FILE + "'";

    /** The connection of the standby {@code node} to its upstream. */
    public record UpstreamConnection(
            Endpoint upstream, NodeId node, String username, String password, ReplicationTls tls) {

        /** Returns a libpq connection string, without the password, because PostgreSQL logs each change of it. */
        String conninfo() {
            Map<String, String> parts = new LinkedHashMap<>();
            parts.put("host", upstream.host());
            parts.put("port", Integer.toString(upstream.port()));
            parts.put("user", username);
            // Slot synchronization connects to this database. Streaming ignores it.
            parts.put("dbname", "postgres");
            parts.put("passfile", PASSWORD_FILE);
            parts.put("application_name", node.value());
            parts.put("connect_timeout", "3");
            return parts.entrySet().stream()
                    .map(part -> part.getKey() + "=" + LibpqQuoting.quote(part.getValue()))
                    .collect(Collectors.joining(" ", "", tls.libpqOptions() + KEEPALIVES));
        }

        /** Returns the content of {@link #PASSWORD_FILE}, whose fields are separated by colons. */
        public String passwordFileContent() {
            return "*:*:*:" + escapePassfileField(username) + ":" + escapePassfileField(password) + "\n";
        }

        private static String escapePassfileField(String text) {
            return text.replace("\\", "\\\\").replace(":", "\\:");
        }

        String slotName() {
            return SlotName.of(node);
        }

        /** Omits the password. */
        @Override
        public String toString() {
            return "UpstreamConnection[upstream=" + upstream + ", node=" + node + "]";
        }
    }

    /** Returns the settings of a standby whose commits wait for this quorum from the moment of promotion. */
    public ManagedSettings withQuorum(SyncQuorum standbys) {
        return withStandbyNames(standbys.guaranteesNothing() ? UNSATISFIABLE_QUORUM : formatAny(standbys));
    }

    /** Returns a copy with this value of {@code synchronous_standby_names}. */
    public ManagedSettings withStandbyNames(String names) {
        return withStandbyNames(Optional.of(names));
    }

    public ManagedSettings withRestoreCommand(String command) {
        return withRestoreCommand(Optional.of(command));
    }

    /** Returns the desired value of {@code primary_conninfo}, which refers to a password file. */
    public String primaryConninfo() {
        return upstreamConnection.map(UpstreamConnection::conninfo).orElse("");
    }

    public String render() {
        Map<String, String> settings = new LinkedHashMap<>(new TreeMap<>(parameters));
        settings.put("listen_addresses", listenAddresses);
        settings.put("primary_conninfo", primaryConninfo());
        settings.put(
                "primary_slot_name",
                upstreamConnection.map(UpstreamConnection::slotName).orElse(""));
        standbyNames.ifPresent(names -> settings.put("synchronous_standby_names", names));
        // The archive may contain WAL that a former primary wrote when it could no longer acknowledge commits. A
        // standby that restored it would have to be cloned, and a detached standby would still receive WAL.
        settings.put("restore_command", restoreCommand.orElse(""));
        // A standby follows the primary's timeline switches.
        settings.put("recovery_target_timeline", "latest");
        settings.put("hot_standby", "on");
        // Tells a primary within a second that a standby is still connected.
        settings.put("wal_receiver_status_interval", "1s");
        // Reconnects a standby soon after its primary restarts. Commits would wait during the default of five seconds.
        settings.put("wal_retrieve_retry_interval", "200ms");
        // Lets pg_rewind work without data checksums. Takes effect at the next start.
        settings.put("wal_log_hints", "on");
        // A rewind starts at the last common checkpoint, about max_wal_size before the fork. A server that is stopped
        // for the rewind would otherwise remove that WAL.
        settings.putIfAbsent("wal_keep_size", "1GB");
        // The server syncs its files before crash recovery. Syncing them one by one takes seconds, during which commits
        // wait.
        settings.putIfAbsent("recovery_init_sync_method", "syncfs");
        // After a crash, the agent decides whether and in which role the server starts. An automatic restart would
        // accept clients immediately.
        settings.put("restart_after_crash", "off");
        if (synchronizesSlots(settings)) {
            settings.putIfAbsent("hot_standby_feedback", "on");
            // A subscriber that got ahead of the promoted standby would skip changes of the new timeline.
            settings.putIfAbsent(STANDBY_SLOTS, synchronousSlots());
        }
        return settings.entrySet().stream()
                .map(setting -> setting.getKey() + " = " + quote(setting.getValue()))
                .collect(Collectors.joining(
                        "\n",
                        "# Managed by the Holdfast node-agent, which overwrites this file. Put your own settings elsewhere.\n",
                        "\n"));
    }

    /** Returns whether these parameters make standbys synchronize failover slots. */
    public static boolean synchronizesSlots(Map<String, String> parameters) {
        return Set.of("on", "true", "yes", "1")
                .contains(
                        parameters.getOrDefault("sync_replication_slots", "off").toLowerCase(Locale.ROOT));
    }

    /** Returns the physical slots of the standbys in {@code synchronous_standby_names}. */
    private String synchronousSlots() {
        return QUOTED_NODE
                .matcher(standbyNames.orElse(""))
                .results()
                .map(name -> SlotName.of(new NodeId(name.group(1))))
                .collect(Collectors.joining(","));
    }

    /** Quotes a value for a configuration file, in which, unlike in SQL, a backslash starts an escape sequence. */
    public static String quote(String value) {
        return "'" + value.replace("\\", "\\\\").replace("'", "''") + "'";
    }

    /** Returns the {@code ANY} form of {@code synchronous_standby_names} for the quorum. */
    public static String formatAny(SyncQuorum standbyNames) {
        return standbyNames.guaranteesNothing()
                ? ""
                : formatList("ANY " + standbyNames.required() + " (", standbyNames);
    }

    /** Returns a {@code FIRST} form that is at least as strict, and gives no standby priority 1. */
    public static String formatFirst(SyncQuorum standbyNames) {
        return formatList("FIRST " + standbyNames.required() + " (" + PLACEHOLDER_STANDBY + ", ", standbyNames);
    }

    private static String formatList(String prefix, SyncQuorum standbyNames) {
        return standbyNames.standbys().stream()
                .sorted()
                .map(node -> '"' + node.value() + '"')
                .collect(Collectors.joining(", ", prefix, ")"));
    }
}
