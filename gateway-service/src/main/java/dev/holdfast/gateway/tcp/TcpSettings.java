package dev.holdfast.gateway.tcp;

import dev.holdfast.gateway.client.TrustedAddresses;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.time.Duration;
import java.util.List;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * Settings for all TCP listeners of this gateway. Other settings are declared per cluster.
 *
 * @param address the bind address; empty for all addresses. Defaults to {@code server.address}, like the data port
 * @param proxyProtocol settings for inbound PROXY protocol headers
 */
@ConfigurationProperties("holdfast.gateway.tcp")
@Validated
public record TcpSettings(
        @DefaultValue("") String address,
        @DefaultValue @Valid ProxyProtocol proxyProtocol) {

    /**
     * Settings for inbound PROXY protocol headers.
     *
     * @param trusted addresses and CIDR ranges of load balancers. Their connections must start with a header, and no
     *     header is read from other sources
     * @param timeout how long to wait for the header
     */
    public record ProxyProtocol(
            @DefaultValue List<String> trusted,

            @DefaultValue("5s") @NotNull @DurationMin(millis = 10) @DurationMax(minutes = 1)
            Duration timeout) {

        public ProxyProtocol {
            trusted = List.copyOf(trusted);
            // Fail at startup if a range is invalid.
            var _ = parseTrustedAddresses(trusted);
        }

        TrustedAddresses parseTrustedAddresses() {
            return parseTrustedAddresses(trusted);
        }

        private static TrustedAddresses parseTrustedAddresses(List<String> ranges) {
            return new TrustedAddresses("holdfast.gateway.tcp.proxy-protocol.trusted", ranges);
        }
    }
}
