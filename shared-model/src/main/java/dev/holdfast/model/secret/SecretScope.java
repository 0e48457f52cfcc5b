package dev.holdfast.model.secret;

import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A record that determines which stored secret a mask in a request stands for. Without this interface, it is the secret
 * in the same field, and an item of a list keeps its secrets only while its other fields are unchanged.
 */
public interface SecretScope {

    /**
     * Returns what identifies this record among the items of its list or the fields of its parent, so that it keeps its
     * secrets when it is both moved and edited. Called before validation, when required fields can be null.
     */
    default Optional<String> secretKey() {
        return Optional.empty();
    }

    /**
     * Returns the servers that receive the secrets in this record's own fields. A mask is rejected if the request adds
     * one, because its sender could otherwise have the secret delivered to a server of their own.
     */
    default Set<String> secretRecipients() {
        return Set.of();
    }

    /** Returns the scheme and authority of each URL, which may be invalid or contain placeholders. */
    static Set<String> origins(String... urls) {
        return Arrays.stream(urls)
                .map(url -> String.valueOf(url).replaceFirst("(?s)(://[^/?#]*).*", "$1"))
                .collect(Collectors.toSet());
    }
}
