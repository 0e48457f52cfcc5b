package dev.holdfast.model.backup;

import static java.util.Objects.requireNonNullElse;

import io.soabase.recordbuilder.core.RecordBuilder;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * Backups and WAL archiving of a PostgreSQL cluster.
 *
 * @param engine program that writes the repositories. {@code BUILT_IN} needs no pgBackRest, but takes only full,
 *     uncompressed backups to an unencrypted directory. Defaults to {@code PGBACKREST}.
 * @param repository location of the backups and the archived WAL
 * @param secondRepository another location that receives all WAL, and has backups of its own. Defaults to none.
 * @param schedule defaults to a full backup on Sundays and a differential backup on other days, at 01:00 UTC
 * @param retention which backups are kept. Snapshots and the last verified backup are kept in addition.
 * @param parallelism number of pgBackRest processes. Defaults to one per CPU core, up to 4.
 * @param pgbackrest options of pgBackRest, for both repositories. Defaults to the default of each option.
 */
@RecordBuilder
@RecordBuilder.Options(inheritComponentAnnotations = false)
public record BackupSettings(
        BackupEngine engine,
        @NotNull @Valid BackupRepository repository,
        Optional<@Valid BackupRepository> secondRepository,
        @Valid BackupSchedule schedule,
        @Valid BackupRetention retention,
        Optional<@Min(1) @Max(64) Integer> parallelism,
        Optional<@Valid PgBackRestOptions> pgbackrest)
        implements BackupSettingsBuilder.With {

    /**
     * The same on every node: it runs a script next to the data directory, so a copy of the data in another location
     * cannot archive. pgBackRest takes a backup only if the command contains its name.
     */
    public static final String ARCHIVE_COMMAND = "sh \"$(pwd -P).backup/archive\" \"%p\" %f # pgbackrest or gzip";

    /** The server parameters that a cluster with backups gets. Only {@code archive_timeout} may be overridden. */
    public static final Map<String, String> PARAMETERS =
            Map.of("archive_mode", "on", "archive_command", ARCHIVE_COMMAND, "archive_timeout", "60s");

    public BackupSettings {
        engine = requireNonNullElse(engine, BackupEngine.PGBACKREST);
        schedule = requireNonNullElse(schedule, BackupSchedule.DEFAULT);
        retention = requireNonNullElse(retention, BackupRetention.DEFAULT);
    }

    /** Returns the declared repositories, in order. */
    public Map<RepositoryName, BackupRepository> repositories() {
        Map<RepositoryName, BackupRepository> repositories = new EnumMap<>(RepositoryName.class);
        // The first is null in a declaration that has not been validated yet.
        Optional.ofNullable(repository).ifPresent(first -> repositories.put(RepositoryName.FIRST, first));
        secondRepository.ifPresent(second -> repositories.put(RepositoryName.SECOND, second));
        return repositories;
    }
}
