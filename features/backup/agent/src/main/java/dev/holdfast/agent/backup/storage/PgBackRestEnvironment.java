package dev.holdfast.agent.backup.storage;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.InternalRole;
import dev.holdfast.api.problem.FieldError;
import dev.holdfast.api.secret.RepositoryCredentials;
import dev.holdfast.model.backup.AzureContainer;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupRepository;
import dev.holdfast.model.backup.GcsBucket;
import dev.holdfast.model.backup.PgBackRestOptions;
import dev.holdfast.model.backup.S3Bucket;
import dev.holdfast.model.postgres.Digest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Translates a declaration to pgBackRest's environment variables. Each repository is {@code repo1} of a configuration of
 * its own, so that no command waits for the other one. See https://pgbackrest.org/configuration.html.
 */
final class PgBackRestEnvironment {

    private final Map<String, String> variables = new TreeMap<>();
    private final Path directory;

    private PgBackRestEnvironment(Path directory) {
        this.directory = directory;
    }

    /**
     * Returns the variables for commands on this data directory.
     *
     * @throws IOException if a credential is malformed, or if a key file or certificate, which pgBackRest reads only
     *     from a file, cannot be written
     */
    static Map<String, String> of(BackupLocation location, EngineSettings settings, Path data) throws IOException {
        FieldError error = RepositoryCredentials.validate(location.repository()).orElse(null);
        if (error != null) {
            throw new IOException("backup." + location.name().field() + "." + error.field() + " " + error.message());
        }
        PgBackRestEnvironment environment = new PgBackRestEnvironment(settings.backupDirectory());
        environment.setGeneralOptions(location, settings, data);
        environment.setRepository(location.repository());
        return environment.variables;
    }

    static synchronized void deleteFiles(EngineSettings settings) throws IOException {
        if (FileTree.exists(settings.backupDirectory())) {
            for (Path file : FileTree.list(settings.backupDirectory(), "{ca-*.pem,gcs-*.json}")) {
                DurableFile.delete(file);
            }
        }
    }

    private void setGeneralOptions(BackupLocation location, EngineSettings settings, Path data) {
        set("stanza", location.stanza());
        set("pg1-path", data);
        set("pg1-port", settings.network().port());
        set("pg1-user", settings.credentials().usernameFor(InternalRole.AGENT));
        // The spool records which files are archived. If two repositories shared it, one would silently miss WAL.
        String repository = Digest.of(location.repository().location(), 8);
        set("lock-path", directory.resolve("lock").resolve(repository));
        set("spool-path", directory.resolve("spool").resolve(repository));
        set("log-level-file", "off");
        set("log-level-stderr", "off");
        set("log-timestamp", "n");
        PgBackRestOptions options = location.settings().pgbackrest().orElse(PgBackRestOptions.DEFAULT);
        set("compress-type", options.compressType().name().toLowerCase(Locale.ROOT));
        if (options.compressType() != PgBackRestOptions.CompressType.NONE) {
            set("compress-level", options.compressLevel());
        }
    }

    private void setRepository(BackupRepository repository) throws IOException {
        repository.directory().ifPresent(path -> set("repo1-path", path));
        repository.encryptionKey().ifPresent(key -> {
            set("repo1-cipher-type", "aes-256-cbc");
            set("repo1-cipher-pass", key.reveal());
        });
        if (repository.s3().isPresent()) {
            setS3(repository.s3().get());
        } else if (repository.azure().isPresent()) {
            setAzure(repository.azure().get());
        } else if (repository.gcs().isPresent()) {
            setGcs(repository.gcs().get());
        }
    }

    private void setS3(S3Bucket bucket) throws IOException {
        set("repo1-type", "s3");
        set("repo1-path", bucket.path());
        set("repo1-s3-endpoint", URI.create(bucket.endpoint()).getRawAuthority());
        set("repo1-s3-bucket", bucket.bucket());
        set("repo1-s3-region", bucket.region());
        set("repo1-s3-uri-style", bucket.pathStyle() ? "path" : "host");
        set("repo1-s3-key-type", bucket.accessKeyId().isPresent() ? "shared" : "auto");
        bucket.accessKeyId().ifPresent(id -> set("repo1-s3-key", id));
        bucket.secretAccessKey().ifPresent(secret -> set("repo1-s3-key-secret", secret.reveal()));
        bucket.webIdentity().ifPresent(identity -> {
            set("repo1-s3-key-type", "web-id");
            variables.put("AWS_ROLE_ARN", identity.roleArn());
            variables.put("AWS_WEB_IDENTITY_TOKEN_FILE", identity.tokenFile());
        });
        setCertificate(bucket.caCertificate());
    }

    private void setAzure(AzureContainer container) throws IOException {
        set("repo1-type", "azure");
        set("repo1-path", container.path());
        set("repo1-azure-endpoint", URI.create(container.endpoint()).getRawAuthority());
        set("repo1-azure-account", container.account());
        set("repo1-azure-container", container.container());
        set("repo1-azure-uri-style", container.pathStyle() ? "path" : "host");
        set("repo1-azure-key-type", container.sasToken().isPresent() ? "sas" : "shared");
        container.sasToken().or(container::accountKey).ifPresent(key -> set("repo1-azure-key", key.reveal()));
        setCertificate(container.caCertificate());
    }

    private void setGcs(GcsBucket bucket) throws IOException {
        set("repo1-type", "gcs");
        set("repo1-path", bucket.path());
        set("repo1-gcs-bucket", bucket.bucket());
        set("repo1-gcs-key-type", bucket.serviceAccountKey().isPresent() ? "service" : "auto");
        if (bucket.serviceAccountKey().isPresent()) {
            String key = bucket.serviceAccountKey().get().reveal();
            set("repo1-gcs-key", write(directory.resolve("gcs-" + Digest.of(key, 8) + ".json"), key));
        }
    }

    private void setCertificate(Optional<String> certificate) throws IOException {
        if (certificate.isPresent()) {
            String pem = certificate.get();
            set("repo1-storage-ca-file", write(directory.resolve("ca-" + Digest.of(pem, 8) + ".pem"), pem));
        }
    }

    private static synchronized Path write(Path file, String content) throws IOException {
        if (Files.notExists(file)) {
            DurableFile.write(file, content);
        }
        return file;
    }

    private void set(String option, Object value) {
        variables.put("PGBACKREST_" + option.toUpperCase(Locale.ROOT).replace('-', '_'), value.toString());
    }
}
