package dev.holdfast.health.observer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.platform.secret.SecretFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckSecretFilesTest {

    private static final Duration SETTLE = Duration.ofSeconds(10);

    private final SimulatedWorld world = new SimulatedWorld(1);

    @Test
    void keepsLastDecisionWhileFileIsMissingAndUsesItsReplacement(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("token"), "first");
        world.secrets = new SecretFiles(Optional.of(directory));
        SimulatedWorld.Replica observer = world.observers(3).getFirst();
        world.declare("shop", HealthCheck.DEFAULT.withAuthorization(Optional.of(Secret.of("secret-file:token"))), 1);
        world.advance(SETTLE);
        assertThat(world.health("shop-1").status()).isEqualTo(HealthStatus.HEALTHY);

        Files.delete(file);
        world.advance(SETTLE);
        assertThat(world.opinionsOn("shop-1")).isEmpty();
        assertThat(world.health("shop-1").routable()).isTrue();
        assertThat(observer.runtime.signals())
                .singleElement()
                .satisfies(signal -> assertThat(signal.summary()).contains("cluster shop", "secret-file:token"));

        Files.writeString(file, "second");
        world.advance(SETTLE);
        assertThat(world.opinionsOn("shop-1")).hasSize(3);
        assertThat(observer.runtime.signals()).isEmpty();
        assertThat(observer.runtime
                        .target(new NodeId("shop-1"))
                        .flatMap(target -> target.check().authorization()))
                .contains(Secret.of("second"));
    }
}
