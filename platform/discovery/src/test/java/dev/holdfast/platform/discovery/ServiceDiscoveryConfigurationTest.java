package dev.holdfast.platform.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class ServiceDiscoveryConfigurationTest {

    private final ApplicationContextRunner runner =
            new ApplicationContextRunner().withUserConfiguration(ServiceDiscoveryConfiguration.class);

    @Test
    void servesConfiguredUrlsUnchangedByDefault() {
        runner.withPropertyValues(
                        "holdfast.services.region=https://b/prefix/,http://a:1", "holdfast.services.gateways=")
                .run(context -> {
                    ServiceDirectory services = context.getBean(ServiceDirectory.class);
                    assertThat(services.addresses(ServiceId.REGION).get())
                            .map(URI::toString)
                            .containsExactly("https://b/prefix/", "http://a:1");
                    assertThat(services.isConfigured(ServiceId.REGION)).isTrue();
                    assertThat(services.isConfigured(ServiceId.GATEWAYS)).isFalse();
                });
    }

    @Test
    void kubernetesRequiresANamespace() {
        runner.withPropertyValues("holdfast.discovery.type=kubernetes")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining("holdfast.discovery.namespace"));
    }
}
