package dev.holdfast.gateway.forwarding;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.gateway.DataPlaneLimits;
import dev.holdfast.gateway.GatewaySettings;
import dev.holdfast.gateway.NanoClock;
import dev.holdfast.gateway.StageConfiguration;
import dev.holdfast.gateway.activity.GatewayMeters;
import dev.holdfast.gateway.activity.NodeRecords;
import dev.holdfast.gateway.client.ClientAddress;
import dev.holdfast.gateway.ratelimit.ClientRates;
import dev.holdfast.gateway.routing.CurrentTable;
import dev.holdfast.gateway.shutdown.ConnectionDrain;
import dev.holdfast.gateway.stage.Stage;
import dev.holdfast.gateway.tls.HttpsRedirect;
import dev.holdfast.gateway.tls.TlsSettings;
import io.micrometer.observation.ObservationRegistry;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.reactor.netty.NettyReactiveWebServerFactory;
import org.springframework.boot.reactor.netty.autoconfigure.NettyReactiveWebServerAutoConfiguration;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.boot.webflux.autoconfigure.HttpHandlerAutoConfiguration;
import org.springframework.boot.webflux.autoconfigure.WebFluxAutoConfiguration;
import org.springframework.cloud.gateway.config.GatewayAutoConfiguration;
import org.springframework.cloud.gateway.filter.NettyWriteResponseFilter;
import org.springframework.cloud.gateway.filter.headers.HttpHeadersFilter;
import org.springframework.cloud.gateway.handler.FilteringWebHandler;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.annotation.Order;
import reactor.netty.http.HttpDecoderSpec;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.server.HttpServer;

/**
 * The port that users' requests come in by. It serves what is imported here and nothing else: no actuator, no control
 * path.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableConfigurationProperties({
    ExplanationSettings.class,
    PathSettings.class,
    RehearsalSettings.class,
    TlsSettings.class
})
@ImportAutoConfiguration({
    PropertyPlaceholderAutoConfiguration.class,
    LifecycleAutoConfiguration.class,
    NettyReactiveWebServerAutoConfiguration.class,
    HttpHandlerAutoConfiguration.class,
    WebFluxAutoConfiguration.class,
    GatewayAutoConfiguration.class
})
@Import(StageConfiguration.class)
public class DataPlane {

    private static final String OWN_HEADERS_FILTER = "requestHeaders";

    @Bean
    ClusterWebFilter clusterWebFilter(
            FilteringWebHandler filters,
            CurrentTable table,
            ClusterForwardings forwardings,
            GatewaySettings settings,
            NanoClock nanoClock,
            List<Stage> stages) {
        return new ClusterWebFilter(
                filters, table, forwardings, new ForwardedRequest.Measures(settings.limits(), nanoClock), stages);
    }

    @Bean
    RequestLifecycle requestLifecycle(TryOutcomes outcomes, GatewayMeters meters, NanoClock nanoClock) {
        return new RequestLifecycle(outcomes, meters, nanoClock);
    }

    @Bean
    AdmissionFilter admissionFilter(NanoClock nanoClock) {
        return new AdmissionFilter(nanoClock);
    }

    /** Before all other stages: who asks too often gets nothing from a cache either. */
    @Bean
    @Order(0)
    RateLimits rateLimits(GatewayMeters meters, NanoClock nanoClock) {
        return new RateLimits(new ClientRates(nanoClock), meters);
    }

    @Bean
    ForwardingFilter forwardingFilter(
            CurrentTable table,
            NodeRecords nodes,
            TryOutcomes outcomes,
            ProtocolClients clients,
            RequestHeaders requestHeaders,
            GatewayMeters meters,
            NanoClock nanoClock) {
        NodeClient client = new NodeClient(clients, requestHeaders);
        return new ForwardingFilter(
                table, nodes, outcomes, client, new NodeProbes(clients, nanoClock), meters, nanoClock);
    }

    @Bean
    RequestHeaders requestHeaders(GatewaySettings settings) {
        return new RequestHeaders(settings.trusted());
    }

    /** The one above does all that Spring Cloud Gateway's own do. */
    @Bean
    static BeanFactoryPostProcessor onlyOwnHeadersFilter() {
        return beans -> {
            for (String name : beans.getBeanNamesForType(HttpHeadersFilter.class, true, false)) {
                BeanDefinition filter = beans.getBeanDefinition(name);
                filter.setAutowireCandidate(name.equals(OWN_HEADERS_FILTER));
            }
        };
    }

    @Bean
    Rehearsal rehearsal(
            RehearsalSettings rehearsal,
            GatewaySettings settings,
            NettyWriteResponseFilter answers,
            InstantSource clock,
            NanoClock nanoClock) {
        return new Rehearsal(rehearsal.rehearsal(), settings, answers, new Rehearsal.Clocks(clock, nanoClock));
    }

    /** Only where an operator has asked for it, as every request passes it. */
    @Bean
    @ConditionalOnProperty("holdfast.gateway.explain.secret")
    AnswerExplanation answerExplanation(ExplanationSettings settings) {
        return new AnswerExplanation(settings.secret());
    }

    @Bean
    ProblemAnswers problemAnswers() {
        return new ProblemAnswers(HoldfastJson.jsonMapper());
    }

    /** Traces are the users' own here: what they send is passed on, and nothing is added at a cost to every request. */
    @Bean
    ObservationRegistry dataPlaneObservations() {
        return ObservationRegistry.NOOP;
    }

    /** What users may send, and how long their connections may be silent. Comes after what Spring Boot sets itself. */
    @Bean
    WebServerFactoryCustomizer<NettyReactiveWebServerFactory> userConnections(
            GatewaySettings settings, PathSettings paths) {
        return factory -> factory.addServerCustomizers(server ->
                guarded(server, settings.limits(), paths).forwarded(ClientAddress.behind(settings.trusted())));
    }

    private static HttpServer guarded(HttpServer server, DataPlaneLimits limits, PathSettings paths) {
        RequestPath written = new RequestPath(paths);
        return server.idleTimeout(limits.clientIdle())
                .httpRequestDecoder(decoder -> sized(decoder, limits))
                .http2Settings(http2 -> http2.maxHeaderListSize(limits.headers().toBytes()))
                .doOnChannelInit(
                        (observer, channel, remote) -> ConnectionGuards.watch(channel, limits.answerIdle(), written))
                .childObserve(ConnectionGuards.watchingStreams(limits.answerIdle()));
    }

    /** Spring Boot finds the certificates, tells them apart by the name that is asked for, and takes renewed ones. */
    @Bean
    WebServerFactoryCustomizer<NettyReactiveWebServerFactory> certificates(TlsSettings tls) {
        return factory -> {
            if (tls.enabled()) {
                factory.setSsl(tls.toSsl());
            }
        };
    }

    @Bean
    @ConditionalOnProperty("holdfast.gateway.tls.redirect-port")
    HttpsRedirect httpsRedirect(
            GatewaySettings settings,
            PathSettings paths,
            TlsSettings tls,
            ServerProperties server,
            ConnectionDrain drain) {
        int port = Objects.requireNonNull(tls.redirectPort(), "there is a port, or this would not be asked for");
        HttpServer plain = drain.apply(HttpServer.create().port(port));
        InetAddress address = server.getAddress();
        return new HttpsRedirect(
                guarded(address == null ? plain : plain.host(address.getHostAddress()), settings.limits(), paths));
    }

    static <T extends HttpDecoderSpec<T>> T sized(T decoder, DataPlaneLimits limits) {
        return decoder.maxInitialLineLength((int) limits.requestLine().toBytes())
                .maxHeaderSize((int) limits.headers().toBytes());
    }

    @Bean
    KeptConnections keptConnections(GatewaySettings settings) {
        return new KeptConnections(settings);
    }

    @Bean
    ProtocolClients protocolClients(KeptConnections connections, GatewaySettings settings) {
        return new ProtocolClients(connections, settings.upstream().connectTimeout());
    }

    /** Spring Cloud Gateway would make one with connections of its own, for filters that no request gets to. */
    @Bean
    HttpClient unusedClient(KeptConnections connections) {
        return connections.forUnrepeatable();
    }
}
