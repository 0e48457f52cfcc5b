package dev.holdfast.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForwardedForTest {

    private static final TrustedAddresses TRUSTED = new TrustedAddresses("setting", List.of("10.0.0.0/8", "fd00::/8"));

    private static String chain(String peer, List<String> xForwardedFor, List<String> forwarded) {
        return ForwardedFor.of(InetAddress.ofLiteral(peer), xForwardedFor, forwarded, TRUSTED)
                .toXForwardedFor();
    }

    @Test
    void usesHeadersOnlyFromTrustedPeers() {
        assertThat(chain("9.9.9.9", List.of("10.0.0.1"), List.of())).isEqualTo("9.9.9.9");
        assertThat(chain("10.0.0.1", List.of("9.9.9.9"), List.of())).isEqualTo("9.9.9.9, 10.0.0.1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "6.6.6.6, 9.9.9.9, 10.0.0.2 | 9.9.9.9, 10.0.0.2, 10.0.0.1",
                "10.0.0.3,10.0.0.2          | 10.0.0.3, 10.0.0.2, 10.0.0.1",
                "9.9.9.9:8080               | 9.9.9.9, 10.0.0.1",
                "[2001:db8::1]:80           | 2001:db8:0:0:0:0:0:1, 10.0.0.1",
                "9.9.9.9, unknown           | 10.0.0.1",
                "9.9.9.9,                   | 10.0.0.1",
            })
    void startsChainAtNearestUntrustedAddress(String reported, String expected) {
        assertThat(chain("10.0.0.1", List.of(reported), List.of("for=6.6.6.6"))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "for=9.9.9.9;proto=https, For=10.0.0.2 | 9.9.9.9, 10.0.0.2, 10.0.0.1",
                "for=\"[2001:db8::1]:80\"              | 2001:db8:0:0:0:0:0:1, 10.0.0.1",
                "for=9.9.9.9;host=\"x,for=6.6.6.6\"    | 9.9.9.9, 10.0.0.1",
                "for=9.9.9.9;host=\"x                  | 10.0.0.1",
                "for=_hidden                           | 10.0.0.1",
            })
    void fallsBackToForwardedHeader(String forwarded, String expected) {
        assertThat(chain("10.0.0.1", List.of(), List.of(forwarded))).isEqualTo(expected);
    }
}
