package dev.holdfast.platform.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeadlessServiceTest {

    private static HeadlessService service(String urls) {
        return new HeadlessService(
                "region", Arrays.stream(urls.split(",", -1)).map(URI::create).toList());
    }

    @Test
    void firstDnsLabelIsTheServiceName() {
        assertThat(service("http://a-region.prod.svc:9101").name()).isEqualTo("a-region");
    }

    @Test
    void resolvesAllAddressesAndKeepsThemWhenDnsFails() {
        HeadlessService service = service("http://a-region.prod.svc:9101");
        service.resolve(_ -> new InetAddress[] {InetAddress.ofLiteral("10.0.0.1"), InetAddress.ofLiteral("fd00::2")});
        service.resolve(host -> {
            throw new UnknownHostException(host);
        });
        assertThat(service.resolvedUrls())
                .map(URI::toString)
                .containsExactly("http://10.0.0.1:9101", "http://[fd00:0:0:0:0:0:0:2]:9101");
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://a:1,http://b:1", "http://127.0.0.1:9101", "http://a.prod.svc"})
    void rejectsAnythingButOneServiceUrl(String urls) {
        assertThatThrownBy(() -> service(urls)).hasMessageContaining("holdfast.services.region must be one URL");
    }
}
