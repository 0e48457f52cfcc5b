package dev.holdfast.platform.discovery;

import dev.holdfast.api.gateway.GatewayApi;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.client.TrafficClient;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.client.RestClient;

/** Provides the {@link TrafficClient} of a control service. */
@Configuration(proxyBeanMethods = false)
@Import(ServiceDiscoveryConfiguration.class)
public class TrafficClientConfiguration {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(3);

    @Bean
    TrafficClient trafficClient(RestClient.Builder builder, Credentials credentials, ServiceDirectory services) {
        return new TrafficClient(
                new HttpClients(builder, CONNECT_TIMEOUT, credentials)
                        .clientsByAddress(GatewayApi.class, services.addresses(ServiceId.GATEWAYS), RESPONSE_TIMEOUT),
                services.isConfigured(ServiceId.GATEWAYS),
                Thread.ofVirtual().name("gateway-call")::start);
    }
}
