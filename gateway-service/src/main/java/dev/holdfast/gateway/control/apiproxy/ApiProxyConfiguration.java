package dev.holdfast.gateway.control.apiproxy;

import dev.holdfast.gateway.http.tls.InternalClients;
import dev.holdfast.gateway.shutdown.ControlPlaneShutdownSignal;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.client.ReplicaSelector;
import dev.holdfast.platform.discovery.ServiceDirectory;
import dev.holdfast.platform.discovery.ServiceId;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.gateway.config.HttpClientCustomizer;
import org.springframework.cloud.gateway.route.Route;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;

/** Configures the routes of the API proxy, one per service. They do not change at run time. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ApiProxySettings.class)
public class ApiProxyConfiguration {

    @Bean
    RouteLocator apiProxyRoutes(
            ServiceDirectory services,
            ApiProxySettings settings,
            ControlPlaneShutdownSignal shutdown,
            MeterRegistry meters) {
        return routes(services::addresses, settings, shutdown.signal(), meters);
    }

    @Bean
    ControlApiReader controlApiReader(
            HttpClient client, ServiceDirectory services, ApiProxySettings settings, MeterRegistry meters) {
        return new ControlApiReader(client, services::addresses, settings, meters);
    }

    static RouteLocator routes(
            Function<ServiceId, Supplier<List<URI>>> addresses,
            ApiProxySettings settings,
            Mono<Void> shutdown,
            MeterRegistry meters) {
        List<Route> routes = Arrays.stream(UpstreamService.values())
                .map(upstream -> buildRoute(upstream, addresses, settings, shutdown, meters))
                .toList();
        return () -> Flux.fromIterable(routes);
    }

    /** The built-in retry of the HTTP client could resend a write request that a replica has already executed. */
    @Bean
    HttpClientCustomizer apiProxyClient(Credentials credentials) {
        return client -> InternalClients.configure(client.disableRetry(true), credentials);
    }

    private static Route buildRoute(
            UpstreamService upstream,
            Function<ServiceId, Supplier<List<URI>>> addresses,
            ApiProxySettings settings,
            Mono<Void> shutdown,
            MeterRegistry meters) {
        ReplicaSelector<URI> replicaSelector =
                new ReplicaSelector<>(upstream.service(), settings.avoidFailedFor(), System::nanoTime, meters);
        ReplicaAttempts attempts = new ReplicaAttempts(
                upstream, addresses.apply(upstream.serviceId()), replicaSelector, settings.perTryTimeout());
        // The URI is a placeholder, which the replica filter replaces with a real address.
        return Route.async()
                .id(upstream.service())
                .uri("http://" + upstream.service())
                .predicate(exchange -> {
                    String path = exchange.getRequest()
                            .getPath()
                            .pathWithinApplication()
                            .value();
                    return UpstreamService.forPath(path).equals(Optional.of(upstream));
                })
                .filter(new RequestLimitsFilter(upstream, settings, shutdown))
                .filter(new ReplicaRetryFilter(attempts, addresses.apply(ServiceId.FAILOVER)))
                .build();
    }
}
