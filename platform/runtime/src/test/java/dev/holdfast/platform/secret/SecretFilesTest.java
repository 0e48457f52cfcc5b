package dev.holdfast.platform.secret;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.client.HttpClients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mock.http.client.MockClientHttpResponse;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.annotation.PostExchange;

class SecretFilesTest {

    private static final Secret TOKEN = Secret.of("secret-file:token");

    @TempDir
    Path home;

    private Path directory;
    private SecretFiles files;
    private final List<String> sent = new ArrayList<>();

    @BeforeEach
    void createDirectory() throws IOException {
        directory = Files.createDirectory(home.resolve("files"));
        files = new SecretFiles(Optional.of(directory));
    }

    @Test
    void readsCurrentContentWithoutTrailingLineBreaks() throws IOException {
        Files.writeString(directory.resolve("token"), "first\r\n");
        assertThat(files.reveal(TOKEN)).isEqualTo("first");

        Files.writeString(directory.resolve("token"), "second\nline\n");
        assertThat(files.reveal(TOKEN)).isEqualTo("second\nline");
        assertThatThrownBy(() -> files.revealHeader(TOKEN))
                .isInstanceOf(SecretFileException.class)
                .hasMessageNotContaining("second");
    }

    @Test
    void followsLinksOfKubernetesVolume() throws IOException {
        Files.writeString(Files.createDirectory(directory.resolve("..2026")).resolve("token"), "value");
        Files.createSymbolicLink(directory.resolve("..data"), Path.of("..2026"));
        Files.createSymbolicLink(directory.resolve("token"), Path.of("..data/token"));

        assertThat(files.reveal(TOKEN)).isEqualTo("value");
    }

    @ParameterizedTest
    @ValueSource(strings = {"../outside", "sub/../../outside", "HOME/outside", "link", "sub", "missing", ""})
    void readsOnlyFilesInTheDirectory(String name) throws IOException {
        Files.createDirectory(directory.resolve("sub"));
        Files.createSymbolicLink(directory.resolve("link"), Files.writeString(home.resolve("outside"), "value"));

        assertThatThrownBy(() -> files.reveal(Secret.of(Secret.FILE_PREFIX + name.replace("HOME", home.toString()))))
                .isInstanceOf(SecretFileException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "***\n", "secret-file:other"})
    void rejectsFileWithoutValue(String content) throws IOException {
        Files.writeString(directory.resolve("token"), content);

        assertThatThrownBy(() -> files.reveal(TOKEN)).isInstanceOf(SecretFileException.class);
    }

    @Test
    void namesSettingIfThereIsNoDirectory() {
        assertThatThrownBy(() -> SecretFiles.NONE.reveal(TOKEN))
                .hasMessage("cannot use secret-file:token: holdfast.secret-files.directory is not set");
    }

    @Test
    void checksOnlyNewReferences() {
        List<String> errors = new ArrayList<>();

        files.checkReferences(
                Map.of("old", TOKEN, "new", TOKEN), Optional.of(Map.of("old", TOKEN)), (path, _) -> errors.add(path));

        assertThat(errors).containsExactly("[new]");
    }

    @Test
    void sendsValuesToAgents() throws IOException {
        Files.writeString(directory.resolve("token"), "from-file");

        send(List.of(Secret.of("inline"), TOKEN));

        assertThat(sent).containsExactly("[\"inline\",\"from-file\"]");
    }

    @Test
    void sendsNeitherMaskNorUnresolvedReference() {
        assertThatThrownBy(() -> send(List.of(Secret.MASK))).hasMessageContaining("cannot use ***");
        assertThatThrownBy(() -> send(List.of(TOKEN)))
                .isInstanceOf(RestClientException.class)
                .hasMessageContaining("cannot use secret-file:token: NoSuchFileException");
        assertThat(sent).isEmpty();
    }

    @HttpExchange
    interface Agent {
        @PostExchange
        void send(@RequestBody Object document);
    }

    private void send(Object document) {
        RestClient.Builder builder = RestClient.builder().requestInterceptor((_, body, _) -> {
            sent.add(new String(body, UTF_8));
            return new MockClientHttpResponse();
        });
        new HttpClients(builder, Duration.ofSeconds(1), Credentials.NONE)
                .agentClients(Agent.class, Duration.ofSeconds(1), files)
                .apply(new AgentAddress.OfHost(new HostId("app-1"), new Endpoint("127.0.0.1", 1)))
                .send(document);
    }
}
