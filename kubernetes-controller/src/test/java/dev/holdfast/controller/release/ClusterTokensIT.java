package dev.holdfast.controller.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterTokensIT {

    private static final String HASHES = "node-control-token-sha256";

    @Test
    void derivesTheSameFilesAsGenerateSecrets(@TempDir Path directory) throws IOException, InterruptedException {
        Process script =
                new ProcessBuilder("sh", "../deploy/generate-secrets", "--cluster", "db", directory.toString()).start();
        assertThat(script.waitFor()).isZero();
        Map<String, String> auth = new HashMap<>();
        for (String key : new String[] {"service-token-previous", "service-token", "service-token-next"}) {
            auth.put(key, Files.readString(directory.resolve(key)));
        }

        assertThat(ClusterTokens.derive("db", auth))
                .hasSize(2)
                .allSatisfy((key, value) ->
                        assertThat(directory.resolve("clusters/db/" + key)).hasContent(value));
    }

    @Test
    void keepsTheSharedTokensUntilTheFirstRotation() {
        String shared = Stream.of("a", "b", "c")
                .map(token -> DesiredState.sha256(DesiredState.sha256("node-control:" + token)))
                .collect(Collectors.joining(" "));

        Map<String, String> before = derive("a", "b", "c", shared);
        Map<String, String> after = derive("b", "c", "d", shared);

        assertThat(before.get(HASHES)).endsWith(shared);
        assertThat(before.get("agent-token")).isEqualTo("shared");
        assertThat(after.get(HASHES)).doesNotContain(shared.split(" ", -1));
        assertThat(after.get("agent-token")).startsWith("db.");
    }

    private static Map<String, String> derive(String previous, String current, String next, String shared) {
        return ClusterTokens.derive(
                "db",
                Map.of(
                        "service-token-previous",
                        previous,
                        "service-token",
                        current,
                        "service-token-next",
                        next,
                        HASHES,
                        shared,
                        "agent-token",
                        "shared"));
    }
}
