package dev.holdfast.gateway;

import dev.holdfast.api.access.AccessSettings;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.discovery.ServiceDirectory;
import dev.holdfast.discovery.ServiceDiscoveryConfiguration;
import dev.holdfast.discovery.ServiceId;
import dev.holdfast.gateway.hints.HintSender;
import dev.holdfast.gateway.hints.HintSettings;
import dev.holdfast.gateway.settings.NanoClock;
import dev.holdfast.model.network.Endpoint;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;

/** Configures failure hints. They are disabled without a service token, because observers would reject them. */
@Configuration(proxyBeanMethods = false)
@Import(ServiceDiscoveryConfiguration.class)
@EnableConfigurationProperties(AccessSettings.class)
class HintConfiguration {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final int CONNECTIONS = 16;

    @Bean(destroyMethod = "dispose")
    ConnectionProvider observerConnections() {
        return ConnectionProvider.builder("observers")
                .maxConnections(CONNECTIONS)
                .pendingAcquireTimeout(TIMEOUT)
                .maxIdleTime(Duration.ofSeconds(4))
                .build();
    }

    @Bean
    HintSender hintSender(
            ServiceDirectory services,
            AccessSettings access,
            ConnectionProvider observerConnections,
            MeterRegistry meters,
            NanoClock nanoClock) {
        HintSettings settings = access.serviceToken()
                .map(token -> new HintSettings(services.addresses(ServiceId.HEALTH), token, TIMEOUT, INTERVAL))
                .orElseGet(() -> HintSettings.NONE);
        return new HintSender(
                settings,
                HttpClient.create(observerConnections).resolver(dns -> dns.cacheMaxTimeToLive(Endpoint.MAX_DNS_TTL)),
                HoldfastJson.jsonMapper(),
                meters,
                nanoClock);
    }
}
