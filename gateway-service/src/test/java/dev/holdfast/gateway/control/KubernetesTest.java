package dev.holdfast.gateway.control;

import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import java.time.InstantSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("integration")
class KubernetesTest {

    @ParameterizedTest
    @ValueSource(strings = {"/actuator/health", "/v3/api-docs", "/swagger-ui/x"})
    void forwardedPrefixHeaderDoesNotBypassAuthentication(String prefix) {
        try (ControlPlaneFixture plane = ControlPlaneFixture.start(
                new InMemoryClusterStateStore(InstantSource.system()),
                new FakeNodeActivity(),
                "--spring.main.cloud-platform=kubernetes")) {
            plane.anonymousClient()
                    .get()
                    .uri("/api/v1/status")
                    .header("X-Forwarded-Prefix", prefix)
                    .exchange()
                    .expectStatus()
                    .isUnauthorized();
        }
    }
}
