package dev.holdfast.platform.authentication;

import static dev.holdfast.platform.authentication.TokenDirectory.sha256;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.access.Allowances;
import dev.holdfast.api.access.Scope;
import dev.holdfast.api.access.TokenHolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TokenDirectoryTest {

    @TempDir
    private Path directory;

    private Path hashes;
    private Path own;

    @BeforeEach
    void writeFiles() throws IOException {
        hashes = Files.writeString(directory.resolve("hashes"), sha256("old") + " " + sha256("current") + "\n");
        own = Files.writeString(directory.resolve("own"), "current\n");
    }

    @Test
    void acceptsEveryHashOfAToken() {
        TokenDirectory tokens = load(fromFile("alice"));

        assertThat(tokens.lookup("old")).isPresent().isEqualTo(tokens.lookup("current"));
        assertThat(tokens.lookup("next")).isEmpty();
        assertThat(tokens.serviceToken()).contains("current");
    }

    @Test
    void followsChangedFiles() throws IOException {
        TokenDirectory tokens = load(fromFile("alice"));
        Files.writeString(hashes, sha256("current") + "\n" + sha256("next"));
        Files.writeString(own, "next");

        tokens.reload();

        assertThat(tokens.lookup("old")).isEmpty();
        assertThat(tokens.lookup("next")).map(TokenHolder::name).contains("alice");
        assertThat(tokens.serviceToken()).contains("next");
    }

    @Test
    void keepsTheContentsOfABrokenFileAndStillReloadsTheOthers() throws IOException {
        TokenDirectory tokens = load(fromFile("alice"));
        Files.writeString(hashes, "");
        Files.writeString(own, "next");
        tokens.reload();
        Files.delete(own);
        tokens.reload();

        assertThat(tokens.lookup("current")).isPresent();
        assertThat(tokens.serviceToken()).contains("next");
    }

    @Test
    void rejectsBrokenFilesAtStartupWithoutQuotingThem() throws IOException {
        Files.writeString(hashes, "a-plaintext-token");
        assertThatThrownBy(() -> load(fromFile("alice")))
                .hasMessageContainingAll(hashes.toString(), "of alice must be 64 hexadecimal digits")
                .hasMessageNotContaining("a-plaintext-token");

        Files.delete(own);
        assertThatThrownBy(this::load).hasMessageContainingAll(own.toString(), "NoSuchFileException");
    }

    @Test
    void rejectsTwoTokensWithTheSameHash() {
        assertThatThrownBy(() -> load(fromFile("alice"), fromFile("bob")))
                .hasMessageContaining("alice and bob have the same hash");
    }

    private AccessSettings.Token fromFile(String name) {
        return new AccessSettings.Token(
                name, Optional.empty(), Optional.of(hashes.toFile()), Set.of(Scope.READ), Map.of(), Allowances.DEFAULT);
    }

    private TokenDirectory load(AccessSettings.Token... tokens) {
        return new TokenDirectory(new AccessSettings(List.of(tokens), Optional.empty(), Optional.of(own.toFile())));
    }
}
