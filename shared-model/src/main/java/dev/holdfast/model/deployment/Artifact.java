package dev.holdfast.model.deployment;

import dev.holdfast.model.secret.SecretUrl;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;

/**
 * The file of a release.
 *
 * @param url HTTP or HTTPS download URL. Its user information and query are shown as {@code ***}.
 * @param sha256 SHA-256 digest in lowercase hexadecimal. A file that does not match is never run.
 */
public record Artifact(
        @NotNull SecretUrl url,

        @NotNull
        @Pattern(regexp = "[0-9a-f]{64}", message = "must be the SHA-256 of the file: 64 lower-case hexadecimal digits")
        String sha256) {}
