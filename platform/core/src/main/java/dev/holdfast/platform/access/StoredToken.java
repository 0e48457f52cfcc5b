package dev.holdfast.platform.access;

import dev.holdfast.api.access.AcceptedToken;
import dev.holdfast.api.access.TokenHolder;
import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.store.ResourceType;
import dev.holdfast.platform.store.StateView;
import java.time.Instant;
import java.util.List;

/**
 * A token that was created through the API. region-service writes these, and every service reads them.
 *
 * @param sha256 the SHA-256 of its value, as 64 hexadecimal digits
 */
public record StoredToken(
        TokenHolder holder, String sha256, Instant createdAt, String createdBy, Instant expiresAt, Revision version) {

    public static final ResourceType<StoredToken> TYPE = ResourceType.of(
            "token",
            StoredToken.class,
            token -> List.of(token.holder().name()),
            StoredToken::version,
            (token, version) -> new StoredToken(
                    token.holder(), token.sha256(), token.createdAt(), token.createdBy(), token.expiresAt(), version));

    public boolean hasExpired(Instant now) {
        return !now.isBefore(expiresAt);
    }

    /** Returns the tokens that have not expired by the store's clock. */
    static List<AcceptedToken> accepted(StateView view) {
        Instant now = view.now();
        return view.resources(TYPE).stream()
                .filter(token -> !token.hasExpired(now))
                .map(token -> new AcceptedToken(token.sha256(), token.holder()))
                .toList();
    }
}
