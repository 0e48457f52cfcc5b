package dev.holdfast.gateway.tls;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.web.server.Ssl;

/**
 * TLS settings of the data port. Certificates are Spring SSL bundles, referenced as in {@code server.ssl}.
 *
 * @param bundle the SSL bundle of the default certificate, used if no server name matches; empty disables TLS
 * @param serverNameBundles certificates for specific host names (SNI)
 * @param redirectPort the port that redirects plain HTTP to HTTPS with 308, and serves the routes that set
 *     {@code allowHttp}; 0 selects a free port. Disabled if unset
 */
@ConfigurationProperties("holdfast.gateway.tls")
public record TlsSettings(
        @DefaultValue("") String bundle,
        @DefaultValue List<ServerNameBundle> serverNameBundles,
        @Nullable Integer redirectPort) {

    /**
     * The certificate for one host name.
     *
     * @param serverName the exact host name that clients request
     * @param bundle the SSL bundle to use
     */
    public record ServerNameBundle(
            @DefaultValue("") String serverName,
            @DefaultValue("") String bundle) {}

    public TlsSettings {
        serverNameBundles = List.copyOf(serverNameBundles);
        if (bundle.isEmpty() && (redirectPort != null || !serverNameBundles.isEmpty())) {
            throw new IllegalArgumentException(
                    "holdfast.gateway.tls.bundle must be set when redirect-port or server-name-bundles is set");
        }
        for (ServerNameBundle name : serverNameBundles) {
            if (name.serverName().isEmpty()
                    || name.bundle().isEmpty()
                    || name.serverName().contains("*")) {
                throw new IllegalArgumentException(
                        "each entry of holdfast.gateway.tls.server-name-bundles must have a bundle "
                                + "and a server-name without wildcards (got " + name + ")");
            }
        }
    }

    /** Returns whether the data port uses TLS. */
    public boolean enabled() {
        return !bundle.isEmpty();
    }

    /** Converts these settings to the Spring Boot representation. */
    public Ssl toSsl() {
        Ssl ssl = Ssl.forBundle(bundle);
        ssl.setServerNameBundles(serverNameBundles.stream()
                .map(name -> new Ssl.ServerNameSslBundle(name.serverName(), name.bundle()))
                .toList());
        return ssl;
    }
}
