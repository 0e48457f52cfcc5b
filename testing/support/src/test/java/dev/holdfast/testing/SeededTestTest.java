package dev.holdfast.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

class SeededTestTest {

    private static final String ENABLED = "holdfast.test.false-property";

    @Test
    void reportsASeedThatReproducesTheFailure() {
        String message = failureWith(Map.of());
        String seed = message.replaceFirst("(?s)Failed with -Dholdfast.test.seed=(\\d+):.*", "$1");

        assertThat(Integer.parseInt(seed)).isGreaterThan(1);
        assertThat(failureWith(Map.of("holdfast.test.seed", seed))).isEqualTo(message);
    }

    private static String failureWith(Map<String, String> configuration) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(FalseProperty.class))
                                .configurationParameter(ENABLED, "true")
                                .configurationParameter("holdfast.test.max-seeds", "1000")
                                .configurationParameters(configuration)
                                .build(),
                        listener);
        assertThat(listener.getSummary().getFailures()).hasSize(1);
        return String.valueOf(
                listener.getSummary().getFailures().getFirst().getException().getMessage());
    }

    @EnabledIf("isRequested")
    static class FalseProperty {

        static boolean isRequested(ExtensionContext context) {
            return context.getConfigurationParameter(ENABLED).isPresent();
        }

        @SeededTest
        void avoidsOneValue(Generator random) {
            assertThat(random.between(1, 50)).isNotEqualTo(17);
        }
    }
}
