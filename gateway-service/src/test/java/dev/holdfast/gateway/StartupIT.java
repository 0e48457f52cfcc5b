package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.http.client.ReactorResourceFactory;
import reactor.netty.resources.LoopResources;

@Tag("system")
class StartupIT {

    @Test
    void rejectsSpringCloudGatewayRoutes(@TempDir Path directory) {
        assertThatThrownBy(() -> TestGateway.start(directory, "--spring.cloud.gateway.server.webflux.routes[0].id=a"))
                .hasMessageContaining("Declare the route in the routes of a cluster");
    }

    @Test
    void rejectsServerPortAndNamesTheCorrectSettings(@TempDir Path directory) {
        assertThatThrownBy(() -> TestGateway.start(directory, "--server.port=8080"))
                .hasMessageContaining("server.port")
                .hasMessageContaining("holdfast.gateway.data-port")
                .hasMessageContaining("holdfast.gateway.control-port");
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void warmsUpWithoutRecordingMetrics(@TempDir Path directory, CapturedOutput output) {
        try (TestGateway gateway = TestGateway.start(directory, "--holdfast.gateway.warm-up-duration=2s")) {
            assertThat(output)
                    .containsPattern("Warm-up sent [1-9]\\d* requests to simulated failing nodes")
                    .doesNotContain("PrematureCloseException");
            assertThat(gateway.process().shared().getBean(MeterRegistry.class).getMeters())
                    .noneMatch(meter -> "warm-up".equals(meter.getId().getTag("cluster")));
        }
    }

    @Test
    void controlPlaneRespondsAfterDataPlaneCloses(@TempDir Path directory) {
        try (TestGateway gateway = TestGateway.start(directory)) {
            gateway.process().dataPlane().close();
            URI liveness =
                    URI.create("http://127.0.0.1:" + gateway.process().controlPort() + "/actuator/health/liveness");
            assertThat(gateway.send(HttpRequest.newBuilder(liveness)).statusCode())
                    .isEqualTo(200);
        }
    }

    @Test
    void dataAndControlPlanesUseSeparateEventLoops(@TempDir Path directory) {
        try (TestGateway gateway = TestGateway.start(directory)) {
            assertThat(threads(gateway.process().controlPlane()))
                    .isNotSameAs(threads(gateway.process().dataPlane()));
        }
    }

    private static LoopResources threads(ApplicationContext plane) {
        return plane.getBean(ReactorResourceFactory.class).getLoopResources();
    }
}
