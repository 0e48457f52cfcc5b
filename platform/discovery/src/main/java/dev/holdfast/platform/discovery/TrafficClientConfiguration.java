package dev.holdfast.platform.discovery;

import dev.holdfast.api.gateway.GatewayApi;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.client.TrafficClient;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Provides the {@link TrafficClient} of a control service, and the executor of its calls. */
@Configuration(proxyBeanMethods = false)
@Import(ServiceDiscoveryConfiguration.class)
public class TrafficClientConfiguration {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(3);

    @Bean
    TrafficClient trafficClient(HttpClients clients, ServiceDirectory services, Executor calls) {
        return new TrafficClient(
                clients.withConnectTimeout(CONNECT_TIMEOUT)
                        .clientsByAddress(GatewayApi.class, services.addresses(ServiceId.GATEWAYS), RESPONSE_TIMEOUT),
                services.isConfigured(ServiceId.GATEWAYS),
                calls);
    }

    /** Runs each call to another process on a virtual thread. The numbers of nodes and running steps bound them. */
    @Bean(destroyMethod = "shutdownNow")
    ExecutorService calls() {
        return Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("call-", 0).factory());
    }
}
