package dev.holdfast.platform.tls;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * TLS between the services and to the agents. Enable it in all processes of an installation, or in none.
 *
 * @param bundle the SSL bundle with this process's certificate and the certificate authorities of the others. It
 *     secures the API port (a gateway's control port) and all calls to other processes; empty for plain HTTP
 * @param requireClientCertificate whether a control service or agent requires a trusted client certificate in every
 *     request that requires a token. A gateway never asks for one
 */
@ConfigurationProperties("holdfast.tls")
public record InternalTlsSettings(
        @DefaultValue("") String bundle,
        @DefaultValue("false") boolean requireClientCertificate) {

    public InternalTlsSettings {
        if (requireClientCertificate && bundle.isEmpty()) {
            throw new IllegalArgumentException(
                    "holdfast.tls.bundle must be set when holdfast.tls.require-client-certificate is true");
        }
    }

    public boolean enabled() {
        return !bundle.isEmpty();
    }
}
