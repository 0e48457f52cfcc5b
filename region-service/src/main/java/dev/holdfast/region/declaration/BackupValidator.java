package dev.holdfast.region.declaration;

import dev.holdfast.api.secret.RepositoryCredentials;
import dev.holdfast.model.backup.BackupEngine;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupRepository;
import dev.holdfast.model.backup.BackupSchedule;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.platform.operation.CronSchedules;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Validates the backup settings of a PostgreSQL cluster. */
public final class BackupValidator {

    private static final String FIELD = "backup.";
    private static final int MIN_KEY_LENGTH = 16;

    private BackupValidator() {}

    static void check(BackupSettings backup, Map<String, String> parameters, Violations violations) {
        for (String name : List.of("archive_mode", "archive_command", "archive_library")) {
            violations.addIf(
                    parameters.containsKey(name),
                    "parameters." + name,
                    "is set by Holdfast in a cluster with backup; remove it");
        }
        backup.repositories().forEach((name, repository) -> {
            checkRepository(FIELD + name.field(), repository, violations);
            violations.addIf(
                    backup.engine() == BackupEngine.BUILT_IN
                            && (repository.directory().isEmpty()
                                    || repository.encryptionKey().isPresent()),
                    FIELD + name.field(),
                    "must be a directory without encryptionKey, because engine is BUILT_IN");
        });
        violations.addIf(
                backup.repositories().values().stream()
                                .map(BackupRepository::location)
                                .distinct()
                                .count()
                        < backup.repositories().size(),
                FIELD + "secondRepository",
                "must have another location than repository");
        violations.addIf(
                backup.engine() == BackupEngine.BUILT_IN && backup.pgbackrest().isPresent(),
                FIELD + "pgbackrest",
                "must not be set, because engine is BUILT_IN");
        violations.addIf(
                backup.retention().window().isPresent()
                        && backup.retention().fullBackups().isPresent(),
                FIELD + "retention",
                "must set at most one of window and fullBackups");
        BackupSchedule schedule = backup.schedule();
        parse("full", schedule.full(), CronSchedules::parse, violations);
        parse("differential", schedule.differential(), CronSchedules::parse, violations);
        parse("incremental", schedule.incremental(), CronSchedules::parse, violations);
        parse("verification", schedule.verification(), CronSchedules::parse, violations);
        parse("timeZone", Optional.of(schedule.timeZone()), CronSchedules::parseZone, violations);
    }

    /**
     * Adds a violation if another cluster archives to the same stanza of a repository. The repository cannot detect this
     * for a restored copy, which has the same system identifier as its source.
     */
    public static void checkUnshared(BackupLocation declared, List<Cluster> clusters, Violations violations) {
        Map<Boolean, List<BackupLocation>> stored = clusters.stream()
                .flatMap(cluster -> cluster.spec().backup().stream()
                        .flatMap(settings -> new BackupLocation(cluster.id(), settings).all().stream()))
                .collect(
                        Collectors.partitioningBy(location -> location.cluster().equals(declared.cluster())));
        declared.all().stream()
                .filter(own -> stored.getOrDefault(true, List.of()).stream().noneMatch(own::isSameAs))
                .flatMap(own -> stored.getOrDefault(false, List.of()).stream().filter(own::mayBeSameAs))
                .findFirst()
                .ifPresent(other -> violations.add(
                        FIELD + "pgbackrest.stanza",
                        "must differ from the stanza of cluster %s in %s (got %s); set another stanza or location"
                                .formatted(other.cluster(), other.repository().location(), other.stanza())));
    }

    private static void checkRepository(String field, BackupRepository repository, Violations violations) {
        violations.addIf(
                Stream.of(repository.directory(), repository.s3(), repository.azure(), repository.gcs())
                                .filter(Optional::isPresent)
                                .count()
                        != 1,
                field,
                "must set exactly one of directory, s3, azure and gcs");
        violations.addIf(
                repository
                        .encryptionKey()
                        .flatMap(Secret::inlineValue)
                        .filter(key -> key.length() < MIN_KEY_LENGTH)
                        .isPresent(),
                field + ".encryptionKey",
                "must be at least " + MIN_KEY_LENGTH + " characters long; generate one with openssl rand -base64 48");
        repository.s3().ifPresent(bucket -> {
            violations.addIf(
                    bucket.accessKeyId().isPresent() != bucket.secretAccessKey().isPresent(),
                    field + ".s3",
                    "must set both accessKeyId and secretAccessKey, or neither to use a role");
            violations.addIf(
                    bucket.accessKeyId().isPresent() && bucket.webIdentity().isPresent(),
                    field + ".s3.webIdentity",
                    "must not be set together with accessKeyId");
        });
        violations.addIf(
                repository
                        .azure()
                        .filter(azure -> azure.accountKey().isPresent()
                                == azure.sasToken().isPresent())
                        .isPresent(),
                field + ".azure",
                "must set exactly one of accountKey and sasToken");
        RepositoryCredentials.validate(repository)
                .ifPresent(error -> violations.add(field + "." + error.field(), error.message()));
    }

    private static void parse(String field, Optional<String> text, Consumer<String> parser, Violations violations) {
        try {
            text.ifPresent(parser);
        } catch (IllegalArgumentException e) {
            violations.add(FIELD + "schedule." + field, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Adds a violation if the declaration changes the key of a repository in use, which would lose the only copy of the
     * key that the backups need.
     *
     * @param sameValue compares two secrets, so that a key can be moved to a file
     */
    public static void checkEncryptionKeys(
            BackupSettings declared,
            BackupSettings stored,
            BiPredicate<Secret, Secret> sameValue,
            Violations violations) {
        declared.repositories().forEach((name, repository) -> {
            Optional<Secret> key = repository.encryptionKey();
            violations.addIf(
                    stored.repositories().values().stream()
                            .filter(previous -> previous.location().equals(repository.location()))
                            .map(BackupRepository::encryptionKey)
                            .anyMatch(previous -> previous.isPresent() != key.isPresent()
                                    || (key.isPresent() && !sameValue.test(previous.get(), key.get()))),
                    FIELD + name.field() + ".encryptionKey",
                    "cannot be changed, because the existing backups need it. Declare another location for the new key;"
                            + " to correct a wrong key, remove backup and declare it again");
        });
    }
}
