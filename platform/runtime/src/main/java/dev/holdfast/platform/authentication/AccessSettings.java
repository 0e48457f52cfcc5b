package dev.holdfast.platform.authentication;

import dev.holdfast.api.access.Allowances;
import dev.holdfast.api.access.Scope;
import dev.holdfast.api.access.TokenHolder;
import java.io.File;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
 *     {@code service} for region-service and failover-service, {@code gateway} for a gateway, and {@code agent} for an
 *     agent that requests switchovers. The tokens for calls to gateways and agents are derived from it
 * @param serviceTokenFile a file that contains the service token, instead of {@code service-token}. A change takes
 *     effect within 2 s
 */
@ConfigurationProperties("holdfast.access")
public record AccessSettings(
        @DefaultValue List<Token> tokens, Optional<String> serviceToken, Optional<File> serviceTokenFile) {

    public AccessSettings {
        if (serviceToken.isPresent() && serviceTokenFile.isPresent()) {
            throw new IllegalArgumentException(
                    "holdfast.access must not have both service-token and service-token-file");
        }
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
     * @param sha256 the SHA-256 of the token, as 64 hexadecimal digits. During a rotation, several, separated by spaces
     * @param sha256File a file that contains the value of {@code sha256}, instead of that setting. A change takes effect
     *     within 2 s
     * @param scopes at least one of {@code read}, {@code operate}, {@code admin}, {@code heartbeat}, {@code metrics}, {@code service},
     *     {@code gateway}, {@code agent}, {@code gateway-stats}, {@code node-control} and {@code host-control}
     * @param clusterLabels limits the scopes to the clusters that have all of these labels
     * @param allow the lists {@code networks}, {@code ports}, {@code directories} and {@code client-bundles}, with what a
     *     token with cluster labels may name in declarations
     */
    public record Token(
            String name,
            Optional<String> sha256,
            Optional<File> sha256File,
            Set<Scope> scopes,
            @DefaultValue Map<String, String> clusterLabels,
            @DefaultValue Allowances allow) {

        private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@-]{0,62}");

        private static final Pattern SHA256 = Pattern.compile("[0-9a-f]{64}");

        public Token {
            if (name == null || !NAME.matcher(name).matches()) {
                throw new IllegalArgumentException(
                        "holdfast.access.tokens[].name must be 1 to 63 letters, digits or . _ @ - (got " + name + ")");
            }
            if (sha256.isPresent() == sha256File.isPresent()) {
                throw new IllegalArgumentException(
                        "holdfast.access.tokens[] " + name + " must have exactly one of sha256 and sha256-file");
            }
            sha256.ifPresent(text -> parseHashes(name, text));
            scopes = scopes == null ? Set.of() : Set.copyOf(scopes);
            if (scopes.isEmpty()) {
                throw new IllegalArgumentException("holdfast.access.tokens[].scopes of " + name + " must not be empty");
            }
            clusterLabels = Map.copyOf(clusterLabels);
            if (clusterLabels.isEmpty() && !allow.equals(Allowances.DEFAULT)) {
                throw new IllegalArgumentException(
                        "holdfast.access.tokens[].allow of " + name + " has no effect without cluster-labels");
            }
        }

        /** @throws IllegalArgumentException if it has cluster labels, and a scope that cannot be limited */
        TokenHolder holder() {
            return TokenHolder.of(name, scopes, clusterLabels, allow);
        }

        /** @throws IllegalArgumentException unless {@code text} is one or more hashes, separated by white space */
        static List<String> parseHashes(String name, String text) {
            List<String> hashes = List.of(text.strip().toLowerCase(Locale.ROOT).split("\\s+", -1));
            if (!hashes.stream().allMatch(SHA256.asMatchPredicate())) {
                throw new IllegalArgumentException(
                        "holdfast.access.tokens[].sha256 of " + name
                                + " must be 64 hexadecimal digits; generate it with: printf %s TOKEN | sha256sum | cut -c 1-64");
            }
            return hashes;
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
