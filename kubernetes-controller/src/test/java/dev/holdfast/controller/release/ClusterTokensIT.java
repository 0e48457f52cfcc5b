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
    void acceptsTheSharedTokenUntilTheFirstRotation() {
        String shared = Stream.of("a", "b", "c")
                .map(token -> DesiredState.sha256(DesiredState.sha256("node-control:" + token)))
                .collect(Collectors.joining(" "));

        assertThat(hashesFor("a", "b", "c", shared)).hasSize(6).contains(shared.split(" ", -1));
        assertThat(hashesFor("b", "c", "d", shared)).hasSize(3).doesNotContain(shared.split(" ", -1));
    }

    private static String[] hashesFor(String previous, String current, String next, String shared) {
        Map<String, String> auth = Map.of(
                "service-token-previous",
                previous,
                "service-token",
                current,
                "service-token-next",
                next,
                HASHES,
                shared);
        return ClusterTokens.derive("db", auth).getOrDefault(HASHES, "").split(" ", -1);
    }
}
