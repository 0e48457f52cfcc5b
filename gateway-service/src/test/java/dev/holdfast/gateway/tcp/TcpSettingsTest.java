package dev.holdfast.gateway.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class TcpSettingsTest {

    private static TcpSettings bind(Map<String, String> properties) {
        return new Binder(new MapConfigurationPropertySource(properties))
                .bindOrCreate("holdfast.gateway.tcp", TcpSettings.class);
    }

    @Test
    void listensOnAllAddressesByDefault() {
        assertThat(bind(Map.of()).address()).isEmpty();
    }

    @Test
    void defaultsToNoTrustedProxiesAndFiveSecondHeaderTimeout() {
        assertThat(bind(Map.of()).proxyProtocol())
                .isEqualTo(new TcpSettings.ProxyProtocol(List.of(), Duration.ofSeconds(5)));
    }

    @Test
    void bindsProxyProtocolSettings() {
        assertThat(bind(Map.of(
                                "holdfast.gateway.tcp.proxy-protocol.trusted", "10.0.0.0/8,fd00::1",
                                "holdfast.gateway.tcp.proxy-protocol.timeout", "1s"))
                        .proxyProtocol())
                .isEqualTo(new TcpSettings.ProxyProtocol(List.of("10.0.0.0/8", "fd00::1"), Duration.ofSeconds(1)));
    }

    @Test
    void bindsAddress() {
        assertThat(bind(Map.of("holdfast.gateway.tcp.address", "127.0.0.1")).address())
                .isEqualTo("127.0.0.1");
    }
}
