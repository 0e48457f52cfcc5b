package dev.holdfast.api.secret;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.secret.SecretScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

class SecretFieldsTest {

    private static final JsonMapper MASKING = HoldfastJson.jsonMapper();
    private static final JsonMapper STORING = HoldfastJson.writingSecrets(MASKING, Secret::storedForm);

    record Hook(String name, String url, Secret token) implements SecretScope {

        @Override
        public Optional<String> secretKey() {
            return Optional.of(name);
        }

        @Override
        public Set<String> secretRecipients() {
            return SecretScope.origins(url);
        }
    }

    record Login(String user, Secret password) {}

    record Document(Optional<Secret> key, Map<String, Secret> environment, List<Hook> hooks, List<Login> logins) {}

    private static final Document STORED = new Document(
            Optional.of(Secret.of("hidden-1")),
            Map.of("A", Secret.of("hidden-2"), "B", Secret.of("secret-file:b")),
            List.of(hook("a", "https://a/x", "hidden-3"), hook("b", "https://a/y", "hidden-4")),
            List.of(login("ann", "hidden-5"), login("bob", "hidden-6")));

    private final List<String> errors = new ArrayList<>();

    private static Hook hook(String name, String url, String token) {
        return new Hook(name, url, Secret.of(token));
    }

    private static Login login(String user, String password) {
        return new Login(user, Secret.of(password));
    }

    private <T> T keep(T declared, T stored) {
        return SecretFields.keep(declared, Optional.of(stored), (path, _) -> errors.add(path));
    }

    private static Document masked() {
        return MASKING.readValue(MASKING.writeValueAsString(STORED), Document.class);
    }

    @Test
    void masksValuesAndShowsReferencesByDefault() {
        assertThat(List.of(
                        STORED.toString(),
                        MASKING.writeValueAsString(STORED),
                        HoldfastJson.yamlMapper().writeValueAsString(STORED),
                        JsonMapper.shared().writeValueAsString(STORED)))
                .allSatisfy(text ->
                        assertThat(text).contains("***", "secret-file:b").doesNotContain("hidden"));
    }

    @Test
    void storesValuesAndReferences() {
        assertThat(STORING.readValue(STORING.writeValueAsString(STORED), Document.class))
                .isEqualTo(STORED);
    }

    @Test
    void refusesToStoreOrRevealMask() {
        assertThatThrownBy(() -> STORING.writeValueAsString(masked())).hasMessageContaining("cannot store ***");
        assertThatThrownBy(Secret.MASK::reveal).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(Secret.of("secret-file:b")::reveal).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void readsUnquotedYamlScalarsAsWritten() {
        assertThat(HoldfastJson.yamlMapper().readValue("{user: ann, password: 1.10}", Login.class))
                .isEqualTo(login("ann", "1.10"));
    }

    @Test
    void keepsEverySecretOfUnchangedDocument() {
        assertThat(keep(masked(), STORED)).isEqualTo(STORED);
        assertThat(errors).isEmpty();
    }

    @Test
    void reportsEveryMaskOfNewDocument() {
        SecretFields.keep(masked(), Optional.empty(), (path, _) -> errors.add(path));

        assertThat(errors)
                .containsExactly(
                        "key",
                        "environment[A]",
                        "hooks[0].token",
                        "hooks[1].token",
                        "logins[0].password",
                        "logins[1].password");
    }

    @Test
    void followsReorderedItems() {
        assertThat(keep(masked().logins().reversed(), STORED.logins()))
                .isEqualTo(STORED.logins().reversed());
        assertThat(keep(List.of(hook("b", "https://a/new", "***"), hook("a", "https://a/y", "***")), STORED.hooks()))
                .containsExactly(hook("b", "https://a/new", "hidden-4"), hook("a", "https://a/y", "hidden-3"));
        assertThat(errors).isEmpty();
    }

    @Test
    void doesNotGiveSecretToAnotherItem() {
        keep(List.of(login("eve", "***"), login("bob", "***")), STORED.logins());

        assertThat(errors).containsExactly("[0].password");
    }

    @Test
    void doesNotGuessWhichOfTwoEqualItemsRemains() {
        keep(List.of(hook("a", "https://a", "***")), List.of(hook("a", "https://a", "1"), hook("a", "https://a", "2")));

        assertThat(errors).containsExactly("[0].token");
    }

    @Test
    void followsReorderedItemsThatDifferOnlyInReference() {
        List<Login> stored = List.of(login("ann", "secret-file:a"), login("ann", "hidden"));

        assertThat(keep(List.of(login("ann", "***"), login("ann", "secret-file:a")), stored))
                .isEqualTo(stored.reversed());
        assertThat(errors).isEmpty();
    }

    @Test
    void doesNotGuessWhichOfTwoEqualItemsWasReplaced() {
        List<Login> stored = List.of(login("ann", "revoked"), login("ann", "valid"));

        keep(List.of(login("ann", "***"), login("ann", "new")), stored);

        assertThat(errors).containsExactly("[0].password");
    }

    @Test
    void pairsEqualItemsWithoutMasksInOrder() {
        List<Login> stored = List.of(login("ann", "1"), login("ann", "2"));

        assertThat(SecretFields.of(List.of(login("ann", "1"), login("ann", "3")), Optional.of(stored)))
                .extracting(field -> field.stored().orElseThrow().reveal())
                .containsExactly("1", "2");
    }

    @Test
    void maskKeepsReference() {
        List<Login> stored = List.of(login("ann", "secret-file:a"));

        assertThat(keep(List.of(login("ann", "***")), stored)).isEqualTo(stored);
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://a/x", "https://a:8443/x", "https://a.evil/x", "https://a@evil/x", "a/x"})
    void doesNotSendSecretToAnotherServer(String url) {
        assertThat(keep(hook("a", url, "***"), STORED.hooks().getFirst()).token())
                .isEqualTo(Secret.MASK);
        assertThat(errors).containsExactly("token");
    }
}
