package dev.holdfast.gateway.http.compression;

import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.reactor.netty.NettyServerCustomizer;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.http.server.reactive.ServerHttpResponseDecorator;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import reactor.core.publisher.Mono;

/** Applies Spring Boot's {@code server.compression} settings to the data port with the rules that a proxy needs. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnBooleanProperty("server.compression.enabled")
public class CompressionConfiguration {

    @Bean
    NettyServerCustomizer responseCompression(ServerProperties properties) {
        CompressionPolicy policy = new CompressionPolicy(properties.getCompression());
        // Disabling it first removes Spring Boot's own conditions.
        return server -> server.compress(false).compress(policy::prepare);
    }

    /** Reactor Netty does not consult the policy for a response that is completed without writing a body. */
    @Bean
    @Order(0)
    WebFilter notModifiedHeaders() {
        return (exchange, chain) -> {
            if (exchange.getRequest().getHeaders().containsHeader(HttpHeaders.IF_NONE_MATCH)) {
                exchange.getResponse().beforeCommit(() -> Mono.fromRunnable(() -> adjustIfNotModified(exchange)));
            }
            return chain.filter(exchange);
        };
    }

    private static void adjustIfNotModified(ServerWebExchange exchange) {
        if (HttpStatus.NOT_MODIFIED.equals(exchange.getResponse().getStatusCode())) {
            CompressionPolicy.prepareNotModified(
                    ServerHttpRequestDecorator.getNativeRequest(exchange.getRequest()),
                    ServerHttpResponseDecorator.getNativeResponse(exchange.getResponse()));
        }
    }
}
