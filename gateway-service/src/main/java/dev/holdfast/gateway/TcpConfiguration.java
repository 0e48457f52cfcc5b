package dev.holdfast.gateway;

import dev.holdfast.gateway.balancing.hints.HintSender;
import dev.holdfast.gateway.settings.GatewaySettings;
import dev.holdfast.gateway.settings.NanoClock;
import dev.holdfast.gateway.tcp.TcpProxy;
import dev.holdfast.gateway.tcp.TcpSettings;
import dev.holdfast.gateway.tcp.route.ListenerPlan.UnservedListener;
import dev.holdfast.platform.client.Credentials;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Set;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/** Configures the TCP listeners. They open before the HTTP ports and use the same routing state. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(TcpSettings.class)
class TcpConfiguration {

    @Bean
    TcpProxy tcpPlane(
            TcpSettings settings,
            Credentials credentials,
            GatewaySettings gateway,
            MeterRegistry meters,
            HintSender hints,
            NanoClock nanoClock) {
        return new TcpProxy(
                settings,
                credentials,
                Set.copyOf(List.of(gateway.dataPort(), gateway.controlPort())),
                meters,
                node -> hints.reportFailure(node, "refused"),
                nanoClock);
    }

    /** Stops accepting first, so that new connections go to other gateways while this one drains. */
    @Bean
    @Order(Ordered.HIGHEST_PRECEDENCE)
    ApplicationListener<ContextClosedEvent> stopTcpAcceptingOnClose(TcpProxy tcp) {
        return event -> tcp.stopAccepting();
    }

    /** Not part of the readiness group, because one port conflict must not make all other ports unavailable. */
    @Bean
    HealthIndicator tcpListeners(TcpProxy tcp) {
        return () -> {
            List<String> unserved = tcp.unservedListeners().stream()
                    .map(TcpConfiguration::describe)
                    .toList();
            return unserved.isEmpty()
                    ? Health.up().build()
                    : Health.outOfService().withDetail("unserved", unserved).build();
        };
    }

    private static String describe(UnservedListener unserved) {
        return unserved.listener() + ", port " + unserved.port() + ": " + unserved.reason();
    }
}
