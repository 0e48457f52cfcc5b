package dev.holdfast.gateway.settings;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

class SpringCloudGatewayPropertiesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            server.webflux.routes[0].uri                                      | routes of a cluster
            routes[0].uri                                                     | routes of a cluster
            server.webflux.default-filters[0]                                 | Add the filters
            server.webflux.globalcors.cors-configurations.[/**].allowedOrigins | Set cors
            server.webflux.httpclient.ssl.key-password                        | holdfast.gateway.upstream
            server.webflux.filter.secure-headers.enabled                      | Remove it
            """)
    void rejectsPropertyWithRemedyAndWithoutItsValue(String name, String remedy) {
        MockEnvironment environment = new MockEnvironment().withProperty("spring.cloud.gateway." + name, "secret");

        assertThatThrownBy(() -> SpringCloudGatewayProperties.requireSupported(environment))
                .hasMessageContainingAll(name.split("\\.?\\[", 2)[0], remedy)
                .hasMessageNotContaining("secret");
    }

    @Test
    void checksEnvironmentVariables() {
        check("SPRING_CLOUD_GATEWAY_SERVER_WEBFLUX_FILTER_SECUREHEADERS_FRAMEOPTIONS");
        assertThatThrownBy(() -> check("SPRING_CLOUD_GATEWAY_SERVER_WEBFLUX_DEFAULTFILTERS_0"))
                .hasMessageContaining("Add the filters");
    }

    private static void check(String variable) {
        MockEnvironment environment = new MockEnvironment();
        environment
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource("systemEnvironment", Map.of(variable, "value")));
        SpringCloudGatewayProperties.requireSupported(environment);
    }
}
