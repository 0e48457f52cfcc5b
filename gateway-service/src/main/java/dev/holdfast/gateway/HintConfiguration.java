package dev.holdfast.gateway;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.gateway.balancing.hints.HintSender;
import dev.holdfast.gateway.balancing.hints.HintSettings;
import dev.holdfast.gateway.http.tls.InternalClients;
import dev.holdfast.gateway.settings.NanoClock;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.discovery.ServiceDirectory;
import dev.holdfast.platform.discovery.ServiceDiscoveryConfiguration;
import dev.holdfast.platform.discovery.ServiceId;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;

/** Configures failure hints. They are disabled without a service token, because observers would reject them. */
@Configuration(proxyBeanMethods = false)
@Import(ServiceDiscoveryConfiguration.class)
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
            Credentials credentials,
            ConnectionProvider observerConnections,
            MeterRegistry meters,
            NanoClock nanoClock) {
        Supplier<Optional<String>> token = credentials.token();
        HintSettings settings = token.get().isEmpty()
                ? HintSettings.NONE
                : new HintSettings(
                        services.addresses(ServiceId.HEALTH), () -> token.get().orElseThrow(), TIMEOUT, INTERVAL);
        return new HintSender(
                settings,
                InternalClients.configure(HttpClient.create(observerConnections), credentials),
                HoldfastJson.jsonMapper(),
                meters,
                nanoClock);
    }
}
