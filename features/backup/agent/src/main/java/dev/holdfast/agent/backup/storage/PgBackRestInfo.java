package dev.holdfast.agent.backup.storage;

import dev.holdfast.agent.postgres.wal.WalDirectory;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.model.recovery.BackupCatalog;
import dev.holdfast.model.recovery.BackupDefect;
import dev.holdfast.model.recovery.BackupIntegrity;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Reads the JSON output of {@code pgbackrest info}. */
final class PgBackRestInfo {

    private PgBackRestInfo() {}

    static JsonNode currentDatabase(JsonNode stanza) {
        return stanza.path("db")
                .valueStream()
                .max(Comparator.comparingInt(database -> database.path("id").asInt()))
                .orElseThrow();
    }

    static Backup toBackup(JsonNode backup) {
        Function<String, Optional<String>> annotation =
                name -> backup.path("annotation").optional(name).map(JsonNode::asString);
        return new Backup(
                backup.path("label").asString(),
                switch (backup.path("type").asString()) {
                    case "full" -> BackupType.FULL;
                    case "diff" -> BackupType.DIFFERENTIAL;
                    default -> BackupType.INCREMENTAL;
                },
                Instant.ofEpochSecond(backup.at("/timestamp/start").asLong()),
                Instant.ofEpochSecond(backup.at("/timestamp/stop").asLong()),
                Math.toIntExact(
                        WalDirectory.timelineOf(backup.at("/archive/start").asString())),
                Lsn.parse(backup.at("/lsn/start").asString()),
                Lsn.parse(backup.at("/lsn/stop").asString()),
                backup.at("/info/size").asLong(),
                backup.at("/info/repository/delta").asLong(),
                Stream.concat(backup.path("reference").valueStream(), Stream.of(backup.path("prior")))
                        .filter(JsonNode::isString)
                        .map(JsonNode::asString)
                        .distinct()
                        .toList(),
                annotation.apply(Repository.SNAPSHOT),
                annotation.apply(Repository.VERIFIED).map(Instant::parse),
                annotation.apply(Repository.JOB),
                annotation.apply(Repository.PAGES_CHECKED).isPresent()
                                && backup.path("error").isBoolean()
                        ? BackupIntegrity.CLEAN
                        : BackupIntegrity.NOT_CHECKED,
                backup.path("error").asBoolean(false)
                        ? Optional.of(new BackupDefect(BackupDefect.Kind.INVALID_PAGES, "It has invalid pages."))
                        : annotation.apply(Repository.DEFECT).map(Repository::parseDefect));
    }

    /** The repository does not state the size, but only one size maps each backup's first LSN to its first segment. */
    static long segmentSize(List<JsonNode> backups) {
        return LongStream.concat(
                        LongStream.of(BackupCatalog.DEFAULT_SEGMENT_SIZE),
                        LongStream.iterate(1L << 20, size -> size <= 1L << 30, size -> size * 2))
                .filter(size -> backups.stream()
                        .allMatch(backup -> WalFiles.segmentNumber(
                                        backup.at("/archive/start").asString(), size)
                                == Lsn.parse(backup.at("/lsn/start").asString()).value() / size))
                .findFirst()
                .orElse(BackupCatalog.DEFAULT_SEGMENT_SIZE);
    }
}
