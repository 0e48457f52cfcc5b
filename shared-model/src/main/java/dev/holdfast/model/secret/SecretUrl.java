package dev.holdfast.model.secret;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * An HTTP or HTTPS URL whose user information and query are secrets. They cannot refer to files.
 *
 * @param location the host, port and path
 */
public record SecretUrl(String scheme, Optional<Secret> userInfo, String location, Optional<Secret> query)
        implements SecretNotation, SecretScope {

    /**
     * Parses a URL, and discards its fragment.
     *
     * @throws IllegalArgumentException if it is invalid; the message does not quote it
     */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static SecretUrl parse(String text) {
        URI url;
        try {
            url = new URI(text);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("must be a valid URL: " + e.getReason() + " at index " + e.getIndex());
        }
        if (url.getHost() == null || !String.valueOf(url.getScheme()).matches("(?i)https?")) {
            throw new IllegalArgumentException("must begin with http:// or https:// and a host");
        }
        String location = url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort()) + url.getRawPath();
        return new SecretUrl(
                url.getScheme(),
                Optional.ofNullable(url.getRawUserInfo()).map(SecretUrl::parseSecret),
                location,
                Optional.ofNullable(url.getRawQuery()).map(SecretUrl::parseSecret));
    }

    private static Secret parseSecret(String part) {
        Secret secret = Secret.of(part);
        if (secret.file().isPresent()) {
            throw new IllegalArgumentException("cannot refer to a secret file; send the full URL");
        }
        if (!secret.isMask() && part.contains(Secret.MASK.toString())) {
            throw new IllegalArgumentException(
                    "*** can replace only the whole query or user information; send the full URL");
        }
        return secret;
    }

    /**
     * Returns the complete URL.
     *
     * @throws IllegalStateException if it contains a mask
     */
    public URI reveal() {
        return URI.create(toNotation(Secret::reveal));
    }

    /** A signature is valid for one file only, so the path counts too. */
    @Override
    public Set<String> secretRecipients() {
        return Set.of(scheme + "://" + location);
    }

    @Override
    public String toNotation(Function<Secret, String> form) {
        return scheme + "://" + userInfo.map(user -> form.apply(user) + "@").orElse("") + location
                + query.map(parameters -> "?" + form.apply(parameters)).orElse("");
    }

    @JsonValue
    @Override
    public String toString() {
        return toNotation(Secret::toString);
    }
}
