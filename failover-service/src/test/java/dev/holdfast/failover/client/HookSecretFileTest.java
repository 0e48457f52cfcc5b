package dev.holdfast.failover.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.hook.HookServer;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.secret.SecretFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.web.client.RestClient;

class HookSecretFileTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    @TempDir
    Path directory;

    @AutoClose
    private final HookServer server = new HookServer();

    private HookRequest.Result send() {
        HookClientFactory clients = new HookClientFactory(
                new HttpClients(RestClient.builder(), TIMEOUT, Credentials.NONE)::unauthenticatedClient,
                new SecretFiles(Optional.of(directory)));
        return new HookRequest(server.url("/notify"), Optional.of(Secret.of("secret-file:token")), "key", Map.of())
                .send(clients, TIMEOUT);
    }

    @Test
    void sendsCurrentContentOfFile() throws IOException {
        for (String token : List.of("Bearer first", "Bearer second")) {
            Files.writeString(directory.resolve("token"), token + "\n");

            assertThat(send().succeeded()).isTrue();
            assertThat(server.calls().getLast().authorization()).contains(token);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Bearer HIDDEN\nHost: other", "Bearer HIDDEN\u20ac"})
    void unusableFileFailsWithoutCallAndIsNotQuoted(String content) throws IOException {
        Files.writeString(directory.resolve("token"), content);

        HookRequest.Result result = send();

        assertThat(result.succeeded()).isFalse();
        assertThat(result.retryable()).isTrue();
        assertThat(result.detail()).startsWith("cannot use secret-file:token").doesNotContain("HIDDEN");
        assertThat(server.calls()).isEmpty();
    }
}
