package dev.holdfast.model.deployment;

import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.net.URI;

/**
 * The file of a release.
 *
 * @param url the {@code http} or {@code https} URL from which hosts download the file
 * @param sha256 the digest in hexadecimal; a file with a different digest is never started
 */
public record Artifact(
        @NotNull URI url,

        @NotNull
        @Pattern(regexp = "[0-9a-f]{64}", message = "must be the SHA-256 of the file: 64 lower-case hexadecimal digits")
        String sha256) {

    public Artifact {
        if (url != null && !isHttp(url)) {
            throw new IllegalArgumentException("an artifact's url must begin with http:// or https:// and a host");
        }
    }

    private static boolean isHttp(URI url) {
        return url.getHost() != null
                && ("http".equalsIgnoreCase(url.getScheme()) || "https".equalsIgnoreCase(url.getScheme()));
    }
}
