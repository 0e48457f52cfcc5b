package dev.holdfast.gateway;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.gateway.client.ClientAddress;
import dev.holdfast.gateway.forwarding.AdmissionFilter;
import dev.holdfast.gateway.forwarding.ClusterWebFilter;
import dev.holdfast.gateway.forwarding.ConnectionPool;
import dev.holdfast.gateway.forwarding.ExplainHeadersFilter;
import dev.holdfast.gateway.forwarding.ExplainSettings;
import dev.holdfast.gateway.forwarding.ForwardingFilter;
import dev.holdfast.gateway.forwarding.NodeClient;
import dev.holdfast.gateway.forwarding.NodeProbes;
import dev.holdfast.gateway.forwarding.ProtocolClients;
import dev.holdfast.gateway.forwarding.RateLimitStage;
import dev.holdfast.gateway.forwarding.RequestHeadersFilter;
import dev.holdfast.gateway.forwarding.RequestLifecycleFilter;
import dev.holdfast.gateway.forwarding.ratelimit.ClientRateLimiter;
import dev.holdfast.gateway.forwarding.warmup.WarmUp;
import dev.holdfast.gateway.forwarding.warmup.WarmUpSettings;
import dev.holdfast.gateway.http.PathNormalizer;
import dev.holdfast.gateway.http.PathSettings;
import dev.holdfast.gateway.http.ProblemResponseHandler;
import dev.holdfast.gateway.http.accesslog.AccessLogConfiguration;
import dev.holdfast.gateway.http.compression.CompressionConfiguration;
import dev.holdfast.gateway.http.tls.CertificateSelector;
import dev.holdfast.gateway.http.tls.HttpsRedirect;
import dev.holdfast.gateway.http.tls.PlainHttpServer;
import dev.holdfast.gateway.http.tls.TlsSettings;
import dev.holdfast.gateway.http.transport.ClientPipelineConfigurer;
import dev.holdfast.gateway.settings.DataPlaneLimits;
import dev.holdfast.gateway.settings.GatewaySettings;
import dev.holdfast.gateway.settings.NanoClock;
import dev.holdfast.platform.tls.ClientBundles;
import io.micrometer.observation.ObservationRegistry;
import java.time.InstantSource;
import java.util.Objects;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.reactor.netty.NettyReactiveWebServerFactory;
import org.springframework.boot.reactor.netty.autoconfigure.NettyReactiveWebServerAutoConfiguration;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.webflux.autoconfigure.HttpHandlerAutoConfiguration;
import org.springframework.boot.webflux.autoconfigure.WebFluxAutoConfiguration;
import org.springframework.cloud.gateway.config.GatewayAutoConfiguration;
import org.springframework.cloud.gateway.filter.NettyWriteResponseFilter;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.http.client.ReactorResourceFactory;
import org.springframework.http.server.reactive.HttpHandler;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.server.HttpServer;

/** Configures the data port for client requests. It serves only what is imported here: no actuator or control API. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableConfigurationProperties({ExplainSettings.class, PathSettings.class, WarmUpSettings.class, TlsSettings.class})
@ImportAutoConfiguration({
    PropertyPlaceholderAutoConfiguration.class,
    LifecycleAutoConfiguration.class,
    NettyReactiveWebServerAutoConfiguration.class,
    HttpHandlerAutoConfiguration.class,
    WebFluxAutoConfiguration.class,
    GatewayAutoConfiguration.class
})
@Import({
    ClusterWebFilter.class,
    RequestLifecycleFilter.class,
    AdmissionFilter.class,
    RateLimitStage.class,
    ClientRateLimiter.class,
    ForwardingFilter.class,
    NodeClient.class,
    NodeProbes.class,
    HttpsRedirect.class,
    RouteRulesConfiguration.class,
    StageConfiguration.class,
    AccessLogConfiguration.class,
    CompressionConfiguration.class
})
public class DataPlane {

    @Bean
    DataPlaneLimits limits(GatewaySettings settings) {
        return settings.limits();
    }

    @Bean
    RequestHeadersFilter requestHeaders(GatewaySettings settings) {
        return new RequestHeadersFilter(settings.parseTrustedProxies());
    }

    @Bean
    WarmUp warmUp(
            WarmUpSettings warmUpSettings,
            GatewaySettings settings,
            NettyWriteResponseFilter responseWriter,
            InstantSource clock,
            NanoClock nanoClock) {
        return new WarmUp(warmUpSettings.warmUpDuration(), settings, responseWriter, clock, nanoClock);
    }

    /** Created only if configured, because every request passes through it. */
    @Bean
    @ConditionalOnProperty("holdfast.gateway.explain.secret")
    ExplainHeadersFilter explainHeadersFilter(ExplainSettings settings) {
        return new ExplainHeadersFilter(settings.secret());
    }

    @Bean
    ProblemResponseHandler problemResponseHandler() {
        return new ProblemResponseHandler(HoldfastJson.jsonMapper());
    }

    /** Disables tracing on the data plane: clients' trace headers are forwarded, and no per-request cost is added. */
    @Bean
    ObservationRegistry dataPlaneObservations() {
        return ObservationRegistry.NOOP;
    }

    /** Applies request size limits and idle timeouts to client connections, after Spring Boot's own settings. */
    @Bean
    WebServerFactoryCustomizer<NettyReactiveWebServerFactory> clientConnections(
            GatewaySettings settings, PathSettings paths) {
        return factory -> factory.addServerCustomizers(server -> withLimits(server, settings.limits(), paths)
                .forwarded(ClientAddress.forwardedHeaderHandler(settings.parseTrustedProxies())));
    }

    private static HttpServer withLimits(HttpServer server, DataPlaneLimits limits, PathSettings paths) {
        PathNormalizer normalizer = new PathNormalizer(paths);
        return server.idleTimeout(limits.clientIdleTimeout())
                .httpRequestDecoder(decoder -> ConnectionPool.withSizeLimits(decoder, limits))
                .http2Settings(http2 -> http2.maxHeaderListSize(limits.headers().toBytes()))
                .doOnChannelInit((observer, channel, remote) ->
                        ClientPipelineConfigurer.install(channel, limits.streamIdleTimeout(), normalizer))
                .childObserve(ClientPipelineConfigurer.streamObserver(limits.streamIdleTimeout()));
    }

    /** Enables TLS. Spring Boot loads the certificates and watches their files. */
    @Bean
    WebServerFactoryCustomizer<NettyReactiveWebServerFactory> certificates(
            TlsSettings tls, SslBundles bundles, InstantSource clock) {
        return factory -> {
            if (tls.enabled()) {
                factory.setSsl(Ssl.forBundle(tls.bundle()));
                factory.addServerCustomizers(new CertificateSelector(tls, bundles, factory.getHttp2(), clock));
            }
        };
    }

    /** Has the settings of the data port, except for TLS. */
    @Bean
    @ConditionalOnProperty("holdfast.gateway.tls.redirect-port")
    PlainHttpServer plainHttpServer(
            TlsSettings tls,
            NettyReactiveWebServerFactory dataPort,
            ReactorResourceFactory threads,
            HttpHandler handler) {
        NettyReactiveWebServerFactory factory =
                new NettyReactiveWebServerFactory(Objects.requireNonNull(tls.redirectPort()));
        factory.setAddress(dataPort.getAddress());
        factory.setHttp2(dataPort.getHttp2());
        factory.setCompression(dataPort.getCompression());
        factory.setShutdown(dataPort.getShutdown());
        factory.setServerCustomizers(dataPort.getServerCustomizers());
        factory.setResourceFactory(threads);
        return new PlainHttpServer(factory.getWebServer(handler));
    }

    @Bean
    ConnectionPool connectionPool(GatewaySettings settings) {
        return new ConnectionPool(settings);
    }

    @Bean
    ProtocolClients protocolClients(ConnectionPool pool, GatewaySettings settings, ClientBundles bundles) {
        return new ProtocolClients(pool, settings.upstream().connectTimeout(), bundles);
    }

    /** Prevents Spring Cloud Gateway from creating its own client and pool, for filters that no request reaches. */
    @Bean
    HttpClient unusedClient(ConnectionPool pool) {
        return pool.forNonRetryable();
    }
}
