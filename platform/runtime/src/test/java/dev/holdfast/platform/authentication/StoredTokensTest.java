package dev.holdfast.platform.authentication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.access.AcceptedToken;
import dev.holdfast.api.access.Scope;
import dev.holdfast.api.access.TokenHolder;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StoredTokensTest {

    private static final TokenHolder HOLDER = new TokenHolder("ci", Set.of(Scope.READ), List.of());
    private static final List<AcceptedToken> ONE = List.of(new AcceptedToken(TokenDirectory.sha256("value"), HOLDER));

    private Optional<List<AcceptedToken>> stored = Optional.of(List.of());
    private long now;
    private final StoredTokens tokens = new StoredTokens(() -> stored, () -> now++);

    @Test
    void acceptsANewTokenAtOnceAndARevokedOneOnlyBriefly() {
        assertThat(tokens.lookup("value")).isEmpty();
        stored = Optional.of(ONE);
        assertThat(tokens.lookup("value")).contains(HOLDER);

        stored = Optional.of(List.of());
        assertThat(tokens.lookup("value")).contains(HOLDER);
        now += StoredTokens.MAX_AGE.toNanos();
        assertThat(tokens.lookup("value")).isEmpty();
    }

    @Test
    void acceptsNoTokenWithoutRecentEvidence() {
        stored = Optional.of(ONE);
        assertThat(tokens.lookup("value")).isPresent();

        stored = Optional.empty();
        now += StoredTokens.MAX_AGE.toNanos();

        assertThatThrownBy(() -> tokens.lookup("value")).hasMessageContaining("use a configured token");
    }
}
