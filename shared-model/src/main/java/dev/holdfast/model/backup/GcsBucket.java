package dev.holdfast.model.backup;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.secret.Secret;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.Optional;

/**
 * A bucket in Google Cloud Storage.
 *
 * @param bucket name of an existing bucket
 * @param path prefix of all objects. Defaults to {@code /holdfast}.
 * @param serviceAccountKey content of a service account's JSON key file. Masked in responses. Defaults to the service
 *     account of the instance or pod.
 */
public record GcsBucket(
        @NotNull @Pattern(regexp = "[a-z0-9][a-z0-9._-]{1,220}[a-z0-9]", message = "must be a valid bucket name")
        String bucket,

        @Size(max = 500) @Pattern(regexp = BackupRepository.PREFIX, message = BackupRepository.PATH_MESSAGE)
        String path,

        Optional<@Size(min = 1, max = 16_384) Secret> serviceAccountKey) {

    public GcsBucket {
        path = requireNonNullElse(path, BackupRepository.DEFAULT_PREFIX);
    }

    String url() {
        return "gs://" + bucket + path;
    }
}
