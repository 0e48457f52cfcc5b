package dev.holdfast.api.access;

import dev.holdfast.model.postgres.Digest;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Looks up the holder of a token. Only hashes are stored and compared, so neither memory contents nor timing reveal a
 * token. Immutable.
 */
public final class TokenDirectory {

    private static final int SHA256_BYTES = 32;

    private final Map<String, AccessSettings.Token> byHash;

    public TokenDirectory(AccessSettings settings) {
        byHash = settings.tokens().stream()
                .collect(Collectors.toUnmodifiableMap(AccessSettings.Token::sha256, Function.identity()));
    }

    /** Returns the holder of {@code token}; empty if the token is unknown. */
    public Optional<TokenHolder> lookup(String token) {
        return Optional.ofNullable(byHash.get(sha256(token)))
                .map(found -> new TokenHolder(found.name(), found.scopes()));
    }

    /** Returns the SHA-256 of {@code text} as 64 hexadecimal digits. */
    public static String sha256(String text) {
        return Digest.of(text, SHA256_BYTES);
    }
}
