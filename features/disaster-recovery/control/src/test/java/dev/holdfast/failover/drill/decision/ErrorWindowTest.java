package dev.holdfast.failover.drill.decision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.gateway.GatewayTrafficView;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ErrorWindowTest {

    private static ErrorWindow sample(ErrorWindow window, int second, long responses, long errors) {
        GatewayTrafficView.Forwarded counts = new GatewayTrafficView.Forwarded(
                new ClusterId("shop"), new RegionId("eu"), responses, errors, Duration.ZERO);
        return window.with(
                Instant.EPOCH.plusSeconds(second),
                Map.of(
                        "gateway",
                        new GatewayTrafficView(
                                false, Optional.empty(), List.of(counts), Map.of(), List.of(), Optional.empty())),
                true);
    }

    private final ErrorWindow baseline = sample(ErrorWindow.EMPTY, 0, 1_000, 500);

    @Test
    void needsEnoughResponses() {
        assertThat(sample(baseline, 1, 1_019, 519).violation(5, _ -> true)).isEmpty();
        assertThat(sample(baseline, 1, 1_020, 520).violation(5, _ -> true)).isPresent();
    }

    @Test
    void oldSuccessesDoNotHideNewErrors() {
        ErrorWindow busy = sample(baseline, 1, 100_000, 500);

        assertThat(sample(busy, 30, 100_020, 520).violation(5, _ -> true)).isEmpty();
        assertThat(sample(busy, 31, 100_020, 520).violation(5, _ -> true)).isPresent();
    }

    @Test
    void countsFromZeroAfterGatewayRestart() {
        assertThat(sample(baseline, 1, 40, 10).violation(5, _ -> true).orElseThrow())
                .startsWith("10 of the last 40");
    }

    @Test
    void countsRequestsThatReachedNoNodeAsErrors() {
        ClusterId shop = new ClusterId("shop");
        GatewayTrafficView overloaded = new GatewayTrafficView(
                false,
                Optional.empty(),
                List.of(new GatewayTrafficView.Forwarded(shop, new RegionId("eu"), 1_070, 500, Duration.ZERO)),
                Map.of(shop, 30L),
                List.of(),
                Optional.empty());

        ErrorWindow window = baseline.with(Instant.EPOCH.plusSeconds(1), Map.of("gateway", overloaded), true);

        assertThat(window.violation(5, _ -> true)).get().asString().startsWith("30 of the last 100");
    }
}
