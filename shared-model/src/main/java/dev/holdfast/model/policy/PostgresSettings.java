package dev.holdfast.model.policy;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.holdfast.model.backup.BackupSettings;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The settings of a cluster of PostgreSQL servers managed by Holdfast. Omitted fields take their defaults.
 *
 * @param failover failover policy
 * @param listeners TCP ports that the gateways open for this cluster. Defaults to none.
 * @param parameters PostgreSQL parameters for all servers, by name. Defaults to none.
 * @param backup backups and WAL archiving. Disabled by default.
 * @param bootstrap what happens if no node has a database. {@code INITDB} creates an empty one, and {@code RESTORE}
 *     waits for a restore. Defaults to {@code INITDB}.
 * @param poolers PgBouncer instances that are paused during a switchover. Defaults to none.
 */
public record PostgresSettings(
        @Valid FailoverPolicy failover,
        @Valid Listeners listeners,

        @Size(max = MAX_PARAMETERS)
        Map<
                        @Pattern(regexp = PARAMETER_NAME_PATTERN, message = "must be a valid parameter name") String,
                        @NotNull @Size(max = MAX_VALUE_LENGTH) String>
                parameters,

        Optional<@Valid BackupSettings> backup,
        Bootstrap bootstrap,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @Size(max = 10)
        List<@NotNull @Valid Pooler> poolers) {

    /** Sufficient in practice; PostgreSQL has between 300 and 400 parameters in total. */
    public static final int MAX_PARAMETERS = 200;

    /** In characters. */
    public static final int MAX_VALUE_LENGTH = 1000;

    /** Matches parameter names in PostgreSQL's notation, including those of extensions. */
    public static final String PARAMETER_NAME_PATTERN = "[a-z_][a-z0-9_]{0,62}(\\.[a-z_][a-z0-9_]{0,62})?";

    public static final PostgresSettings DEFAULT = new PostgresSettings(FailoverPolicy.DEFAULT, Listeners.NONE);

    public PostgresSettings {
        failover = requireNonNullElse(failover, FailoverPolicy.DEFAULT);
        listeners = requireNonNullElse(listeners, Listeners.NONE);
        bootstrap = requireNonNullElse(bootstrap, Bootstrap.INITDB);
        poolers = requireNonNullElse(poolers, List.of());
        // A value may be null in the document. Validation reports that later.
        parameters = Collections.unmodifiableMap(new TreeMap<>(requireNonNullElse(parameters, Map.of())));
    }

    /** Creates settings without poolers. */
    public PostgresSettings(
            FailoverPolicy failover,
            Listeners listeners,
            Map<String, String> parameters,
            Optional<BackupSettings> backup,
            Bootstrap bootstrap) {
        this(failover, listeners, parameters, backup, bootstrap, List.of());
    }

    /** Creates settings without backups. */
    public PostgresSettings(FailoverPolicy failover, Listeners listeners, Map<String, String> parameters) {
        this(failover, listeners, parameters, Optional.empty(), Bootstrap.INITDB);
    }

    /** How a cluster gets its database if no node has one. */
    public enum Bootstrap {
        /** An empty database is created. */
        INITDB,
        /** The cluster waits for a restore. */
        RESTORE
    }

    /** Creates settings without server parameters. */
    public PostgresSettings(FailoverPolicy failover, Listeners listeners) {
        this(failover, listeners, Map.of());
    }

    public PostgresSettings with(FailoverPolicy policy) {
        return new PostgresSettings(policy, listeners, parameters, backup, bootstrap, poolers);
    }

    public PostgresSettings withBackup(Optional<BackupSettings> newBackup) {
        return new PostgresSettings(failover, listeners, parameters, newBackup, bootstrap, poolers);
    }

    public PostgresSettings withPoolers(List<Pooler> newPoolers) {
        return new PostgresSettings(failover, listeners, parameters, backup, bootstrap, newPoolers);
    }

    /** Returns the declared parameters together with those that WAL archiving needs. */
    public Map<String, String> effectiveParameters() {
        Map<String, String> all = new TreeMap<>(backup.isPresent() ? BackupSettings.PARAMETERS : Map.of());
        all.putAll(parameters);
        return all;
    }
}
