package dev.holdfast.model.deployment;

import dev.holdfast.model.secret.Secret;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.net.URI;

/**
 * The file of a release.
 *
 * @param url HTTP or HTTPS download URL. Its user information and query are secrets.
 * @param sha256 SHA-256 digest in lowercase hexadecimal. A file that does not match is never run.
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

    /** Returns a copy in which the user information and the query of the URL are masked. */
    public Artifact withMaskedSecrets() {
        String masked = url.getScheme() + "://" + (url.getRawUserInfo() == null ? "" : Secret.MASK.toString() + "@")
                + url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort()) + url.getRawPath()
                + (url.getRawQuery() == null ? "" : "?" + Secret.MASK.toString());
        return new Artifact(URI.create(masked), sha256);
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "Artifact[url=" + (url == null ? null : withMaskedSecrets().url) + ", sha256=" + sha256 + "]";
    }
}
