package dev.holdfast.platform.authentication;

import dev.holdfast.api.access.AcceptedToken;
import dev.holdfast.api.access.TokenHolder;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Looks up the tokens that were created through the API. A token is accepted only on recent evidence, so a process that
 * is cut off cannot miss a revocation. One request at a time reads the source, however many tokens are tried.
 * Thread-safe.
 */
public final class StoredTokens {

    /** How long a revoked or expired token can remain valid. */
    public static final Duration MAX_AGE = Duration.ofSeconds(2);

    private final Supplier<Optional<List<AcceptedToken>>> source;
    private final LongSupplier nanoClock;
    private volatile Reading latest;

    /** @param holders by hash; empty if the source was unavailable */
    private record Reading(long startedAt, Optional<Map<String, TokenHolder>> holders) {}

    /** @param source reads all current tokens, without a cache; returns empty if that is impossible */
    public StoredTokens(Supplier<Optional<List<AcceptedToken>>> source, LongSupplier nanoClock) {
        this.source = source;
        this.nanoClock = nanoClock;
        this.latest = new Reading(nanoClock.getAsLong() - 1, Optional.empty());
    }

    /**
     * Returns the holder of the token; empty if it is unknown, revoked or expired. May block.
     *
     * @throws ProblemException with {@code store-unavailable} if the tokens cannot be read
     */
    Optional<TokenHolder> lookup(String token) {
        String hash = TokenDirectory.sha256(token);
        long now = nanoClock.getAsLong();
        Reading known = latest;
        Optional<Map<String, TokenHolder>> recent =
                now - known.startedAt() < MAX_AGE.toNanos() ? known.holders() : Optional.empty();
        return recent.map(holders -> holders.get(hash))
                .or(() -> Optional.ofNullable(readSince(now).get(hash)));
    }

    private synchronized Map<String, TokenHolder> readSince(long time) {
        if (latest.startedAt() - time <= 0) {
            latest = new Reading(nanoClock.getAsLong(), source.get().map(StoredTokens::byHash));
        }
        return latest.holders()
                .orElseThrow(() -> new ProblemException(
                        ProblemCode.STORE_UNAVAILABLE,
                        "This token cannot be verified without the store. Retry, or use a configured token."));
    }

    private static Map<String, TokenHolder> byHash(List<AcceptedToken> tokens) {
        return tokens.stream().collect(Collectors.toMap(AcceptedToken::sha256, AcceptedToken::holder));
    }
}
