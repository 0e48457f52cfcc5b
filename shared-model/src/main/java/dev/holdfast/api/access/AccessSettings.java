package dev.holdfast.api.access;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The bearer tokens of this installation.
 *
 * @param tokens the accepted tokens; if empty, no caller can authenticate
 * @param serviceToken the plaintext token with which this process calls the control services: one with the scope
 *     {@code service} for region-service and failover-service, and one with the scope {@code gateway} for a gateway.
 *     The tokens for calls to gateways and agents are derived from it. health-service and the agents need none.
 */
@ConfigurationProperties("holdfast.access")
public record AccessSettings(@DefaultValue List<Token> tokens, Optional<String> serviceToken) {

    public AccessSettings {
        tokens = List.copyOf(tokens);
        Set<String> names = new HashSet<>();
        for (Token token : tokens) {
            if (!names.add(token.name())) {
                throw new IllegalArgumentException("holdfast.access.tokens has two tokens named " + token.name());
            }
        }
    }

    /**
     * A token, identified only by its hash.
     *
     * @param name the name of the holder, which is recorded in the journal
     * @param sha256 the SHA-256 of the token, as 64 hexadecimal digits
     * @param scopes at least one of {@code read}, {@code operate}, {@code admin}, {@code metrics}, {@code service},
     *     {@code gateway}, {@code agent}, {@code gateway-stats}, {@code node-control} and {@code host-control}
     */
    public record Token(String name, String sha256, Set<Scope> scopes) {

        private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@-]{0,62}");

        private static final Pattern SHA256 = Pattern.compile("[0-9a-f]{64}");

        public Token {
            if (name == null || !NAME.matcher(name).matches()) {
                throw new IllegalArgumentException(
                        "holdfast.access.tokens[].name must be 1 to 63 letters, digits or . _ @ - (got " + name + ")");
            }
            sha256 = String.valueOf(sha256).toLowerCase(Locale.ROOT);
            if (!SHA256.matcher(sha256).matches()) {
                throw new IllegalArgumentException("holdfast.access.tokens[].sha256 of " + name
                        + " must be 64 hexadecimal digits; generate it with: printf %s TOKEN | sha256sum");
            }
            scopes = scopes == null ? Set.of() : Set.copyOf(scopes);
            if (scopes.isEmpty()) {
                throw new IllegalArgumentException("holdfast.access.tokens[].scopes of " + name + " must not be empty");
            }
        }

        /** Omits the hash. */
        @Override
        public String toString() {
            return "Token[name=" + name + ", scopes=" + scopes + "]";
        }
    }

    /** Omits the service token. */
    @Override
    public String toString() {
        return "AccessSettings[tokens=" + tokens + "]";
    }
}
