package dev.holdfast.model.postgres;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Validates the PostgreSQL parameters that a cluster may declare, and computes digests of parameter sets. */
public final class ServerParameters {

    /** The parameter in which an agent states its server's cluster. Observers verify it before they use a shared role. */
    public static final String CLUSTER = "holdfast.cluster";

    /** Parameters that the agent sets for replication and failover, or passes to the server at startup. */
    public static final Set<String> MANAGED = Set.of(
            CLUSTER,
            "config_file",
            "data_directory",
            "external_pid_file",
            "hba_file",
            "hot_standby",
            "ident_file",
            "listen_addresses",
            "port",
            "primary_conninfo",
            "primary_slot_name",
            "promote_trigger_file",
            "restart_after_crash",
            "restore_command",
            "synchronous_standby_names",
            "wal_log_hints",
            "wal_receiver_status_interval",
            "wal_retrieve_retry_interval");

    private static final String RECOVERY_TARGET = "recovery_target";

    /** Other values could lose acknowledged writes or make standbys impossible. */
    private static final Map<String, Set<String>> ALLOWED_VALUES = Map.of(
            "synchronous_commit", Set.of("on", "remote_apply"),
            "wal_level", Set.of("replica", "logical"),
            "fsync", Set.of("on"),
            "full_page_writes", Set.of("on"));

    /**
     * A standby cannot replay WAL if one of these is lower than on the primary. Increases are therefore applied to
     * standbys first, and decreases to the primary first.
     */
    public static final Set<String> HOT_STANDBY_LIMITS = Set.of(
            "max_connections",
            "max_locks_per_transaction",
            "max_prepared_transactions",
            "max_wal_senders",
            "max_worker_processes");

    /** Timeouts that apply to every client, and whose default unit is the millisecond. */
    private static final Set<String> CLIENT_TIMEOUTS = Set.of(
            "idle_in_transaction_session_timeout", "idle_session_timeout", "statement_timeout", "transaction_timeout");

    private static final Pattern SHORT_TIME = Pattern.compile("\\s*([0-9]{1,9}(?:\\.[0-9]{1,9})?)\\s*(us|ms|s|)\\s*");
    private static final int MIN_TIMEOUT_MILLIS = 10;

    /** A smaller number without a unit was probably meant as seconds. */
    private static final int MIN_TIMEOUT_WITHOUT_UNIT = 100;

    /** Sufficient to distinguish the few parameter sets of one cluster. */
    private static final int DIGEST_BYTES = 8;

    private ServerParameters() {}

    /** Returns why the parameter must not be declared with this value; empty if it is allowed. */
    public static Optional<String> rejectionReason(String name, String value) {
        if (MANAGED.contains(name) || name.startsWith(RECOVERY_TARGET)) {
            return Optional.of("is set by Holdfast for replication and failover; remove it");
        }
        Set<String> allowed = ALLOWED_VALUES.get(name);
        if (allowed != null && !allowed.contains(value)) {
            return Optional.of(
                    "must be " + String.join(" or ", allowed.stream().sorted().toList())
                            + "; other values could lose acknowledged writes or make standbys impossible");
        }
        if (HOT_STANDBY_LIMITS.contains(name) && !value.matches("[0-9]{1,6}")) {
            return Optional.of("must be an integer");
        }
        if (name.equals("default_transaction_isolation") && value.equalsIgnoreCase("serializable")) {
            return Optional.of("must not be serializable, because every query on a standby would fail; set it with"
                    + " ALTER ROLE for the roles that connect only to the primary");
        }
        if (CLIENT_TIMEOUTS.contains(name) && isTooShort(value)) {
            return Optional.of("must be 0 or at least 10ms, and needs a unit below 100 (got " + value
                    + "); a number without a unit means milliseconds, so write 30s for 30 seconds");
        }
        return Optional.empty();
    }

    private static boolean isTooShort(String timeout) {
        Matcher time = SHORT_TIME.matcher(timeout);
        if (!time.matches()) {
            return false;
        }
        double number = Double.parseDouble(time.group(1));
        return number > 0
                && switch (time.group(2)) {
                    case "us" -> number / 1000 < MIN_TIMEOUT_MILLIS;
                    case "ms" -> number < MIN_TIMEOUT_MILLIS;
                    case "s" -> number * 1000 < MIN_TIMEOUT_MILLIS;
                    default -> number < MIN_TIMEOUT_WITHOUT_UNIT;
                };
    }

    /** Returns a digest that is equal for equal parameters and, in practice, different for all others. */
    public static String digest(Map<String, String> parameters) {
        StringBuilder text = new StringBuilder();
        new TreeMap<>(parameters)
                .forEach((name, value) ->
                        text.append(name).append('=').append(value).append('\n'));
        return Digest.of(text.toString(), DIGEST_BYTES);
    }
}
