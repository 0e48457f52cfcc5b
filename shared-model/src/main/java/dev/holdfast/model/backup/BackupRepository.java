package dev.holdfast.model.backup;

import dev.holdfast.model.hook.RestartHook;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.Optional;

/**
 * The location of backups and archived WAL: either a directory or an S3 bucket. Clusters can share a repository.
 *
 * @param directory an absolute path at which every node sees the same storage
 * @param encryptionKey the passphrase for AES-256 encryption; a secret that cannot be changed or recovered
 */
public record BackupRepository(
        Optional<@Size(max = 1000) @Pattern(regexp = PATH, message = PATH_MESSAGE) String> directory,
        Optional<@Valid S3Bucket> s3,
        Optional<@Size(max = 1000) @Pattern(regexp = TOKEN, message = TOKEN_MESSAGE) String> encryptionKey) {

    static final String PATH = "(/(?!\\.\\.?(/|$))[^/\\p{Cntrl}]*[^/\\p{Cntrl} ])+";
    static final String PATH_MESSAGE = "must be an absolute path without a trailing slash, such as \"/mnt/backups\"";
    static final String TOKEN = "[\\x21-\\x7e]+";
    static final String TOKEN_MESSAGE = "must be printable ASCII characters without spaces";

    /** Returns the path or URL. It contains no secret, and is equal for equal repositories. */
    public String location() {
        return directory.or(() -> s3.map(S3Bucket::url)).orElse("");
    }

    /** Returns a copy with secrets masked. */
    public BackupRepository withMaskedSecrets() {
        return new BackupRepository(
                directory,
                s3.map(bucket ->
                        bucket.withSecretAccessKey(bucket.secretAccessKey().map(_ -> RestartHook.MASKED))),
                encryptionKey.map(_ -> RestartHook.MASKED));
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return location();
    }
}
