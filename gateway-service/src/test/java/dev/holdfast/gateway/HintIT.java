package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.gateway.control.FakeUpstream;
import dev.holdfast.gateway.control.FakeUpstream.RecordedRequest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HintIT {

    @Test
    void sendsHintToObserversAfterFailureResponse(@TempDir Path directory) {
        try (FakeUpstream observer = FakeUpstream.named("observer");
                TestNode node = new TestNode("node-1");
                TestGateway gateway = TestGateway.start(
                        directory,
                        "--holdfast.services.health=" + observer.address() + "/behind/a/path/",
                        "--holdfast.access.service-token=a-token")) {
            gateway.declare(TestSettings.fast(), List.of(node));
            node.setBehavior(TestNode.status(503));
            assertThat(gateway.get("/").statusCode()).isEqualTo(503);

            await().until(() -> !observer.requests().isEmpty());
            RecordedRequest hint = observer.requests().getFirst();
            assertThat(hint.uri()).hasToString("/behind/a/path/api/v1/nodes/node-1/hints");
            assertThat(hint.header("Authorization")).contains("Bearer a-token");
            assertThat(hint.body()).contains("status-503");
        }
    }
}
