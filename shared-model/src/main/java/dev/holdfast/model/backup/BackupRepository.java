package dev.holdfast.model.backup;

import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.secret.SecretScope;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.Optional;

/**
 * The location of backups and archived WAL: exactly one of a directory and three kinds of object store. Clusters can
 * share a repository.
 *
 * @param directory absolute path at which every node sees the same storage. Set exactly one of this, {@code s3},
 *     {@code azure} and {@code gcs}.
 * @param s3 S3-compatible bucket. Requires pgBackRest.
 * @param azure container in Azure Blob Storage. Requires pgBackRest.
 * @param gcs bucket in Google Cloud Storage. Requires pgBackRest.
 * @param encryptionKey passphrase of at least 16 characters for AES-256 encryption. Masked in responses. It cannot be
 *     changed, and no restore is possible without it. Requires pgBackRest. Defaults to no encryption.
 */
public record BackupRepository(
        Optional<@Size(max = 1000) @Pattern(regexp = PATH, message = PATH_MESSAGE) String> directory,
        Optional<@Valid S3Bucket> s3,
        Optional<@Valid AzureContainer> azure,
        Optional<@Valid GcsBucket> gcs,
        Optional<@Size(max = 1000) @Pattern(regexp = TOKEN, message = TOKEN_MESSAGE) Secret> encryptionKey)
        implements SecretScope {

    static final String PATH = "(/(?!\\.\\.?(/|$))[^/\\x00-\\x1f\\x7f]*[^/\\x00-\\x1f\\x7f ])+";
    static final String PATH_MESSAGE = "must be an absolute path without a trailing slash, such as \"/mnt/backups\"";
    static final String PREFIX = "/|" + PATH;
    static final String DEFAULT_PREFIX = "/holdfast";
    static final String ENDPOINT = "https://[A-Za-z0-9.-]{1,253}(:[0-9]{1,5})?";
    static final String TOKEN = "[\\x21-\\x7e]+";
    static final String TOKEN_MESSAGE = "must be printable ASCII characters without spaces";

    /** Returns the path or URL. It contains no secret, and is equal for equal repositories. */
    public String location() {
        return directory
                .or(() -> s3.map(S3Bucket::url))
                .or(() -> azure.map(AzureContainer::url))
                .or(() -> gcs.map(GcsBucket::url))
                .orElse("");
    }

    /** Returns the directory, or the bucket and the path. A service has many names, so only this is equal for all of them. */
    public String locationWithoutEndpoint() {
        return s3.map(bucket -> "s3://" + bucket.bucket() + bucket.path())
                .or(() -> azure.map(blobs -> "azure://" + blobs.account() + "/" + blobs.container() + blobs.path()))
                .orElseGet(this::location);
    }

    @Override
    public Optional<String> secretKey() {
        return Optional.of(location());
    }

    @Override
    public String toString() {
        return location();
    }
}
