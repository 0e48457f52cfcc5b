package dev.holdfast.platform.authentication;

import dev.holdfast.api.access.Scope;
import dev.holdfast.api.access.TokenHolder;
import dev.holdfast.model.postgres.Digest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the tokens that this process accepts, and its own. Accepted tokens are stored and compared only as hashes, so
 * neither memory contents nor timing reveal them. Thread-safe; lookups only read memory.
 */
public final class TokenDirectory {

    private static final Logger log = LoggerFactory.getLogger(TokenDirectory.class);

    private static final int SHA256_BYTES = 32;

    private final AccessSettings settings;

    /** The last valid contents of each file. A file that cannot be read does not delay a change to another one. */
    private final Map<Path, List<String>> files = new HashMap<>();

    private final Set<Path> unreadable = new HashSet<>();
    private volatile Map<String, TokenHolder> holdersByHash = Map.of();
    private volatile Optional<String> serviceToken = Optional.empty();

    /** @throws IllegalArgumentException if a file cannot be read or is malformed, or two tokens have the same hash */
    public TokenDirectory(AccessSettings settings) {
        this.settings = settings;
        reload();
        Map<String, String> names = new HashMap<>();
        for (AccessSettings.Token token : settings.tokens()) {
            for (String hash : Set.copyOf(hashesOf(token))) {
                String other = names.put(hash, token.name());
                if (other != null) {
                    throw new IllegalArgumentException("holdfast.access.tokens " + other + " and " + token.name()
                            + " have the same hash; generate a token for each");
                }
            }
        }
    }

    /** Returns whether any token comes from a file. */
    public synchronized boolean hasFiles() {
        return !files.isEmpty();
    }

    /** Returns the holder of {@code token}; empty if the token is unknown. */
    public Optional<TokenHolder> lookup(String token) {
        return Optional.ofNullable(holdersByHash.get(sha256(token)));
    }

    /** Returns the cluster whose agents have {@code token}. Only a process with a service token can tell. */
    Optional<String> findCluster(String token) {
        return serviceToken
                .filter(own -> lookup(own)
                        .filter(holder -> holder.allows(Scope.SERVICE))
                        .isPresent())
                .flatMap(own -> ClusterToken.verify(token, own));
    }

    /** Returns the token with which this process calls the control services; empty if it has none. */
    public Optional<String> serviceToken() {
        return serviceToken;
    }

    /** Returns the SHA-256 of {@code text} as 64 hexadecimal digits. */
    public static String sha256(String text) {
        return Digest.of(text, SHA256_BYTES);
    }

    /** Reads the configured files again. A file that is missing or malformed keeps its previous contents. */
    public synchronized void reload() {
        Map<String, TokenHolder> holders = new HashMap<>();
        for (AccessSettings.Token token : settings.tokens()) {
            TokenHolder holder = token.holder();
            hashesOf(token).forEach(hash -> holders.putIfAbsent(hash, holder));
        }
        holdersByHash = Map.copyOf(holders);
        serviceToken = settings.serviceTokenFile()
                .map(file ->
                        read(file.toPath(), TokenDirectory::parseServiceToken).getFirst())
                .or(settings::serviceToken);
    }

    private List<String> hashesOf(AccessSettings.Token token) {
        Function<String, List<String>> parser = text -> AccessSettings.Token.parseHashes(token.name(), text);
        return token.sha256File()
                .map(file -> read(file.toPath(), parser))
                .orElseGet(() -> parser.apply(token.sha256().orElseThrow()));
    }

    private static List<String> parseServiceToken(String text) {
        if (!text.strip().matches("[\\x21-\\x7e]+")) {
            throw new IllegalArgumentException(
                    "holdfast.access.service-token-file must contain one word of ASCII characters");
        }
        return List.of(text.strip());
    }

    /** A file can be missing or incomplete while it is being replaced. */
    private List<String> read(Path file, Function<String, List<String>> parser) {
        List<String> previous = files.get(file);
        try {
            List<String> contents = parser.apply(Files.readString(file));
            files.put(file, contents);
            if (unreadable.remove(file) || (previous != null && !previous.equals(contents))) {
                log.info("Reloaded {}", file);
            }
            return contents;
        } catch (IOException | IllegalArgumentException e) {
            String reason = e instanceof IOException ? e.getClass().getSimpleName() : e.getMessage();
            if (previous == null) {
                throw new IllegalArgumentException("Cannot load " + file + " for holdfast.access: " + reason, e);
            }
            if (unreadable.add(file)) {
                log.warn("Cannot reload {}, so its previous contents stay in effect: {}", file, reason);
            }
            return previous;
        }
    }
}
