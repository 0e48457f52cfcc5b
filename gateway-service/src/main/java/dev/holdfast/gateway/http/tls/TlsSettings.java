package dev.holdfast.gateway.http.tls;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * TLS settings of the data port. Certificates are Spring SSL bundles, referenced as in {@code server.ssl}.
 *
 * @param bundle the SSL bundle of the default certificate, used if no other one matches; empty disables TLS
 * @param serverNameBundles further certificates, which are selected by the host name that a client requests (SNI)
 * @param redirectPort the port that redirects plain HTTP to HTTPS with 308, and serves the routes that set
 *     {@code allowHttp}; 0 selects a free port. Disabled if unset
 */
@ConfigurationProperties("holdfast.gateway.tls")
public record TlsSettings(
        @DefaultValue("") String bundle,
        @DefaultValue List<ServerNameBundle> serverNameBundles,
        @Nullable Integer redirectPort) {

    /**
     * A certificate that is used for the DNS names among its subject alternative names.
     *
     * @param serverName a host name or {@code *.domain} for which this certificate is preferred; usually not needed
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
            if (name.bundle().isEmpty() || !name.serverName().matches("((\\*\\.)?[^*]+)?")) {
                throw new IllegalArgumentException(
                        "each entry of holdfast.gateway.tls.server-name-bundles must have a bundle, "
                                + "and a wildcard must be the whole first label of its server-name (got " + name + ")");
            }
        }
    }

    /** Returns whether the data port uses TLS. */
    public boolean enabled() {
        return !bundle.isEmpty();
    }
}
