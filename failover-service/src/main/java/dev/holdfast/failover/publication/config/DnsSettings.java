package dev.holdfast.failover.publication.config;

import dev.holdfast.failover.publication.dns.DnsClient;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;
import org.xbill.DNS.Name;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.TextParseException;

/**
 * The DNS server to which cluster endpoints are published. If no server is set, nothing is published to DNS.
 *
 * @param server the host name or address of the zones' primary server
 * @param port the port of the DNS server
 * @param keyName the name of the TSIG key that signs updates
 * @param algorithm the algorithm of the key
 * @param secret the Base64-encoded secret of the key
 * @param secretFile a file that contains the Base64-encoded secret, as an alternative to {@code secret}
 * @param timeout the response timeout
 */
@ConfigurationProperties("holdfast.failover.dns")
@Validated
record DnsSettings(
        Optional<String> server,
        @DefaultValue("53") @Min(1) @Max(65_535) int port,
        Optional<String> keyName,
        @DefaultValue("HMAC_SHA256") @NotNull Algorithm algorithm,
        Optional<String> secret,
        Optional<String> secretFile,

        @DefaultValue("2s") @NotNull @DurationMin(millis = 50) @DurationMax(seconds = 30)
        Duration timeout) {

    /** The TSIG signature algorithm. */
    enum Algorithm {
        HMAC_SHA256,
        HMAC_SHA384,
        HMAC_SHA512;

        private Name tsigName() {
            return switch (this) {
                case HMAC_SHA256 -> TSIG.HMAC_SHA256;
                case HMAC_SHA384 -> TSIG.HMAC_SHA384;
                case HMAC_SHA512 -> TSIG.HMAC_SHA512;
            };
        }
    }

    DnsSettings {
        if (server.isPresent() && keyName.isEmpty()) {
            throw new IllegalArgumentException("holdfast.failover.dns.server requires holdfast.failover.dns.key-name");
        }
        if (server.isPresent() && secret.isPresent() == secretFile.isPresent()) {
            throw new IllegalArgumentException(
                    "holdfast.failover.dns.server requires exactly one of holdfast.failover.dns.secret and"
                            + " holdfast.failover.dns.secret-file");
        }
    }

    /**
     * Returns the configured server, if any.
     *
     * @throws IllegalArgumentException if the secret or key name is invalid
     */
    Optional<DnsClient> toServer() {
        return server.map(host -> new DnsClient(host, port, toTsigKey(), timeout));
    }

    private TSIG toTsigKey() {
        String name = keyName.orElseThrow();
        try {
            return new TSIG(algorithm.tsigName(), Name.fromString(name, Name.root), decodeSecret());
        } catch (TextParseException e) {
            throw new IllegalArgumentException(
                    "holdfast.failover.dns.key-name must be a valid DNS name (got " + name + ")", e);
        }
    }

    private byte[] decodeSecret() {
        try {
            return Base64.getDecoder()
                    .decode(secret.orElseGet(this::readSecretFile).strip());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "holdfast.failover.dns.secret or the content of secret-file is not Base64", e);
        }
    }

    private String readSecretFile() {
        try {
            return Files.readString(Path.of(secretFile.orElseThrow()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read holdfast.failover.dns.secret-file", e);
        }
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return "DnsSettings[server=" + server + ", port=" + port + ", keyName=" + keyName + ", algorithm=" + algorithm
                + "]";
    }
}
