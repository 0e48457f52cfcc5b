package dev.holdfast.agent.postgres;

import dev.holdfast.model.replication.SlotName;
import dev.holdfast.model.replication.Synchronous;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.topology.NodeId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The content of {@code holdfast.conf}, the one file of settings that the agent owns.
 *
 * @param listenAddresses where the server listens
 * @param parameters that the user had put here
 * @param receiving from whom a standby receives; empty for a primary and a detached standby
 * @param synchronous value of {@code synchronous_standby_names}; empty leaves the user's
 * @param restoring the command by which log comes from the archive, while it does
 */
record OwnedSettings(
        String listenAddresses,
        Map<String, String> parameters,
        Optional<Receiving> receiving,
        Optional<String> synchronous,
        Optional<String> restoring) {

    /** One that restores nothing. */
    OwnedSettings(
            String listenAddresses,
            Map<String, String> parameters,
            Optional<Receiving> receiving,
            Optional<String> synchronous) {
        this(listenAddresses, parameters, receiving, synchronous, Optional.empty());
    }

    /**
     * What a standby has: a name that no node can have, so that from the moment it is promoted, commits wait, until the
     * names that count are in force. PostgreSQL notes that commits have to wait at all in a process of its own, some time
     * after it was told.
     */
    static final String NOBODY = "ANY 1 (\"holdfast nobody\")";

    private static final String NOBODY_NAME = "\"holdfast nobody\"";

    private static final Pattern QUOTED_NODE = Pattern.compile("\"([a-z0-9-]+)\"");

    static final String FILE = "holdfast.conf";

    /** Of connections between servers: a cut network is noticed within about ten seconds, not after the default of two hours. */
    static final String KEEPALIVES = " keepalives_idle=3 keepalives_interval=2 keepalives_count=3";

    /**
     * Relative to the data directory. Base backups omit files with this prefix (PostgreSQL manual, "Backing Up the Data
     * Directory"), so a server started from one cannot connect as this node and acknowledge commits in its place.
     */
    static final String PASSWORD_FILE = "pgsql_tmp.holdfast.pgpass";

    /** Appended to {@code postgresql.conf} once. */
    static final String INCLUDE = "include_if_exists = '" + FILE + "'";

    /**
     * Where a standby receives from.
     *
     * @param node its own name
     */
    record Receiving(Endpoint upstream, NodeId node, String username, String password, ReplicationTls tls) {

        /** As a connection string of libpq. Without the password, for PostgreSQL logs each change of it. */
        String connection() {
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
                    .map(part -> part.getKey() + "=" + LibpqText.quoted(part.getValue()))
                    .collect(Collectors.joining(" ", "", tls.libpqOptions() + KEEPALIVES));
        }

        /** The content of {@link #PASSWORD_FILE}, in which colons divide. */
        String passwords() {
            return "*:*:*:" + escaped(username) + ":" + escaped(password) + "\n";
        }

        private static String escaped(String text) {
            return text.replace("\\", "\\\\").replace(":", "\\:");
        }

        String slot() {
            return SlotName.of(node);
        }

        /** Leaves the password out. */
        @Override
        public String toString() {
            return "Receiving[upstream=" + upstream + ", node=" + node + "]";
        }
    }

    OwnedSettings with(Map<String, String> otherParameters) {
        return new OwnedSettings(listenAddresses, otherParameters, receiving, synchronous, restoring);
    }

    /** Of a standby whose commits wait for these from the moment on in which it is promoted. */
    OwnedSettings promisedTo(Synchronous standbys) {
        return releasedBy(standbys.claimsNothing() ? NOBODY : names(standbys));
    }

    /** With that value of {@code synchronous_standby_names}. */
    OwnedSettings releasedBy(String names) {
        return new OwnedSettings(listenAddresses, parameters, receiving, Optional.of(names), restoring);
    }

    OwnedSettings restoringBy(String command) {
        return new OwnedSettings(listenAddresses, parameters, receiving, synchronous, Optional.of(command));
    }

    /** The value of {@code primary_conninfo} that is to be in force. It names a file for the password. */
    String primaryConnection() {
        return receiving.map(Receiving::connection).orElse("");
    }

    String render() {
        Map<String, String> settings = new LinkedHashMap<>(new TreeMap<>(parameters));
        settings.put("listen_addresses", listenAddresses);
        settings.put("primary_conninfo", primaryConnection());
        settings.put("primary_slot_name", receiving.map(Receiving::slot).orElse(""));
        synchronous.ifPresent(names -> settings.put("synchronous_standby_names", names));
        // The archive may hold log that a former primary wrote when it could acknowledge nothing any more. A standby
        // that
        // restored it had to be cloned, and a detached one would receive after all.
        settings.put("restore_command", restoring.orElse(""));
        // A standby is promoted on the way that the primary takes.
        settings.put("recovery_target_timeline", "latest");
        settings.put("hot_standby", "on");
        // So that a primary knows within a second that a standby still hears it.
        settings.put("wal_receiver_status_interval", "1s");
        // So that a standby is back soon after its primary is; the default of five seconds is a pause in which, after a
        // restart, commits wait.
        settings.put("wal_retrieve_retry_interval", "200ms");
        // Lets pg_rewind work on systems without data checksums. In force from the next start on.
        settings.put("wal_log_hints", "on");
        // Rewinding begins at the last checkpoint that both servers have, about max_wal_size behind where they parted;
        // a
        // server that is stopped for it would remove that part of its log.
        settings.putIfAbsent("wal_keep_size", "1GB");
        // Before a server recovers from a crash it syncs its files; one after the other takes seconds, in which commits
        // wait.
        settings.putIfAbsent("recovery_init_sync_method", "syncfs");
        // After a crash the agent decides whether and as what the server starts; by itself it would admit clients at
        // once.
        settings.put("restart_after_crash", "off");
        if (Set.of("on", "true", "yes", "1").contains(settings.getOrDefault("sync_replication_slots", "off"))) {
            settings.putIfAbsent("hot_standby_feedback", "on");
            // A subscriber that got ahead of the promoted standby would skip changes of the new timeline.
            settings.putIfAbsent("synchronized_standby_slots", synchronousSlots());
        }
        return settings.entrySet().stream()
                .map(setting -> setting.getKey() + " = " + quoted(setting.getValue()))
                .collect(Collectors.joining(
                        "\n",
                        "# Written by Holdfast's node-agent, which replaces the whole file. Put settings of your own elsewhere.\n",
                        "\n"));
    }

    /** Returns the physical slots of the standbys in {@code synchronous_standby_names}. */
    private String synchronousSlots() {
        return QUOTED_NODE
                .matcher(synchronous.orElse(""))
                .results()
                .map(name -> SlotName.of(new NodeId(name.group(1))))
                .collect(Collectors.joining(","));
    }

    /** PostgreSQL reads backslashes in its files as the beginning of something, unlike in SQL. */
    static String quoted(String value) {
        return "'" + value.replace("\\", "\\\\").replace("'", "''") + "'";
    }

    /** The value of {@code synchronous_standby_names} by which commits wait for any of them. */
    static String names(Synchronous synchronous) {
        return synchronous.claimsNothing() ? "" : list("ANY " + synchronous.required() + " (", synchronous);
    }

    /** One that asks for no less, and gives none of them the first place. */
    static String namesInOrder(Synchronous synchronous) {
        return list("FIRST " + synchronous.required() + " (" + NOBODY_NAME + ", ", synchronous);
    }

    private static String list(String begin, Synchronous synchronous) {
        return synchronous.standbys().stream()
                .sorted()
                .map(node -> '"' + node.value() + '"')
                .collect(Collectors.joining(", ", begin, ")"));
    }
}
