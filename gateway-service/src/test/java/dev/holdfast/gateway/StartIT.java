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
class StartIT {

    @Test
    void refusesOnePortForBothPlanesAndNamesTheSettings(@TempDir Path folder) {
        assertThatThrownBy(() -> TestGateway.start(folder, "--server.port=8080"))
                .hasMessageContaining("server.port")
                .hasMessageContaining("holdfast.gateway.data-port")
                .hasMessageContaining("holdfast.gateway.control-port");
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void meetsFailuresBeforeItHasUsersAndCountsNoneOfThem(@TempDir Path folder, CapturedOutput output) {
        try (TestGateway gateway = TestGateway.start(folder, "--holdfast.gateway.rehearsal=2s")) {
            assertThat(output)
                    .containsPattern("[1-9]\\d* requests were sent to nodes that fail")
                    .doesNotContain("PrematureCloseException");
            assertThat(gateway.process().shared().getBean(MeterRegistry.class).getMeters())
                    .noneMatch(meter -> "rehearsal".equals(meter.getId().getTag("cluster")));
        }
    }

    @Test
    void thePlaneForOperatorsAnswersUntilItIsClosedItself(@TempDir Path folder) {
        try (TestGateway gateway = TestGateway.start(folder)) {
            gateway.process().dataPlane().close();
            URI liveness =
                    URI.create("http://127.0.0.1:" + gateway.process().controlPort() + "/actuator/health/liveness");
            assertThat(gateway.send(HttpRequest.newBuilder(liveness)).statusCode())
                    .isEqualTo(200);
        }
    }

    @Test
    void usersNeverWaitForAThreadThatAnOperatorsRequestIsOn(@TempDir Path folder) {
        try (TestGateway gateway = TestGateway.start(folder)) {
            assertThat(threads(gateway.process().controlPlane()))
                    .isNotSameAs(threads(gateway.process().dataPlane()));
        }
    }

    private static LoopResources threads(ApplicationContext plane) {
        return plane.getBean(ReactorResourceFactory.class).getLoopResources();
    }
}
