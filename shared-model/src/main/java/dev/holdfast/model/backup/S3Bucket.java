package dev.holdfast.model.backup;

import static java.util.Objects.requireNonNullElse;

import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.Optional;

/**
 * A bucket of an S3-compatible object store, which must be reachable over TLS.
 *
 * @param endpoint such as {@code https://s3.eu-west-1.amazonaws.com}
 * @param region default {@code us-east-1}
 * @param path the prefix of all objects; default {@code /holdfast}
 * @param pathStyle whether the bucket is part of the path instead of the host name; default false
 * @param accessKeyId without it, credentials come from the instance's IAM role
 * @param secretAccessKey a secret
 * @param caCertificate PEM certificates that replace the system's trust store
 */
public record S3Bucket(
        @NotNull
        @Pattern(
                regexp = "https://[A-Za-z0-9.-]{1,253}(:[0-9]{1,5})?",
                message = "must be an https URL without a path, such as \"https://s3.eu-west-1.amazonaws.com\"")
        String endpoint,

        @NotNull @Pattern(regexp = "[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]", message = "must be a valid bucket name")
        String bucket,

        @Size(max = 63) @Pattern(regexp = BackupRepository.TOKEN, message = BackupRepository.TOKEN_MESSAGE)
        String region,

        @Size(max = 500) @Pattern(regexp = BackupRepository.PATH, message = BackupRepository.PATH_MESSAGE)
        String path,

        Boolean pathStyle,

        Optional<
                        @Size(max = 1000)
                        @Pattern(regexp = BackupRepository.TOKEN, message = BackupRepository.TOKEN_MESSAGE) String>
                accessKeyId,

        Optional<
                        @Size(max = 1000)
                        @Pattern(regexp = BackupRepository.TOKEN, message = BackupRepository.TOKEN_MESSAGE) String>
                secretAccessKey,

        Optional<@Size(min = 1, max = 32_768) String> caCertificate) {

    public S3Bucket {
        region = requireNonNullElse(region, "us-east-1");
        path = requireNonNullElse(path, "/holdfast");
        pathStyle = requireNonNullElse(pathStyle, false);
    }

    String url() {
        return endpoint + "/" + bucket + path;
    }

    public S3Bucket withSecretAccessKey(Optional<String> secret) {
        return new S3Bucket(endpoint, bucket, region, path, pathStyle, accessKeyId, secret, caCertificate);
    }

    /** Omits the credentials. */
    @Override
    public String toString() {
        return url();
    }
}
