package dev.holdfast.region.declaration;

import dev.holdfast.model.backup.BackupRepository;
import dev.holdfast.model.backup.BackupSchedule;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.backup.S3Bucket;
import dev.holdfast.model.hook.RestartHook;
import dev.holdfast.platform.operation.CronSchedules;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Validates the backup settings of a PostgreSQL cluster, and resolves their masked secrets. */
public final class BackupValidator {

    private static final String FIELD = "postgresql.backup.";
    private static final int MIN_KEY_LENGTH = 16;

    private BackupValidator() {}

    static void check(BackupSettings backup, Map<String, String> parameters, Violations violations) {
        for (String name : List.of("archive_mode", "archive_command", "archive_library")) {
            violations.addIf(
                    parameters.containsKey(name),
                    "postgresql.parameters." + name,
                    "is set by Holdfast in a cluster with postgresql.backup; remove it");
        }
        if (backup.repository() != null) {
            checkRepository(backup.repository(), violations);
        }
        BackupSchedule schedule = backup.schedule();
        parse("full", schedule.full(), CronSchedules::parse, violations);
        parse("differential", schedule.differential(), CronSchedules::parse, violations);
        parse("incremental", schedule.incremental(), CronSchedules::parse, violations);
        parse("verification", schedule.verification(), CronSchedules::parse, violations);
        parse("timeZone", Optional.of(schedule.timeZone()), CronSchedules::parseZone, violations);
    }

    private static void checkRepository(BackupRepository repository, Violations violations) {
        violations.addIf(
                repository.directory().isPresent() == repository.s3().isPresent(),
                FIELD + "repository",
                "must set exactly one of directory and s3");
        violations.addIf(
                repository
                        .encryptionKey()
                        .filter(key -> key.length() < MIN_KEY_LENGTH && !key.equals(RestartHook.MASKED))
                        .isPresent(),
                FIELD + "repository.encryptionKey",
                "must be at least " + MIN_KEY_LENGTH + " characters long; generate one with openssl rand -base64 48");
        violations.addIf(
                repository
                        .s3()
                        .filter(bucket -> bucket.accessKeyId().isPresent()
                                != bucket.secretAccessKey().isPresent())
                        .isPresent(),
                FIELD + "repository.s3",
                "must set both accessKeyId and secretAccessKey, or neither to use the instance's role");
    }

    private static void parse(String field, Optional<String> text, Consumer<String> parser, Violations violations) {
        try {
            text.ifPresent(parser);
        } catch (IllegalArgumentException e) {
            violations.add(FIELD + "schedule." + field, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Replaces masked secrets with the stored ones. Adds a violation if there is none, or if the declaration changes the
     * key of the repository in use, which would lose the only copy of the key that the backups need.
     */
    public static BackupSettings resolveSecrets(
            BackupSettings declared, Optional<BackupSettings> stored, Violations violations) {
        BackupRepository repository = declared.repository();
        if (repository == null) {
            return declared;
        }
        Optional<BackupRepository> before = stored.map(BackupSettings::repository);
        Optional<String> key = resolve(
                "encryptionKey",
                repository.encryptionKey(),
                before.flatMap(BackupRepository::encryptionKey),
                violations);
        Optional<S3Bucket> s3 = repository
                .s3()
                .map(bucket -> bucket.withSecretAccessKey(resolve(
                        "s3.secretAccessKey",
                        bucket.secretAccessKey(),
                        before.flatMap(BackupRepository::s3)
                                .filter(previous -> previous.endpoint().equals(bucket.endpoint()))
                                .flatMap(S3Bucket::secretAccessKey),
                        violations)));
        violations.addIf(
                before.filter(previous -> previous.location().equals(repository.location()))
                        .filter(previous -> !previous.encryptionKey().equals(key))
                        .isPresent(),
                FIELD + "repository.encryptionKey",
                "cannot be changed, because the existing backups need it. Declare another location for the new key;"
                        + " to correct a wrong key, remove postgresql.backup and declare it again");
        return declared.withRepository(new BackupRepository(repository.directory(), s3, key));
    }

    private static Optional<String> resolve(
            String field, Optional<String> declared, Optional<String> stored, Violations violations) {
        if (!HookSecretResolver.isMasked(declared)) {
            return declared;
        }
        violations.addIf(stored.isEmpty(), FIELD + "repository." + field, HookSecretResolver.NO_STORED_SECRET);
        return stored.or(() -> declared);
    }
}
