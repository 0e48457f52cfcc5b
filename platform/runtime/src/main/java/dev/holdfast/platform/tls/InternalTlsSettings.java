package dev.holdfast.platform.tls;

import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * TLS between the services and to the agents. Enable it in all processes of an installation, or in none.
 *
 * @param bundle the SSL bundle with this process's certificate and the certificate authorities of the others. It
 *     secures the API port (a gateway's control port) and all calls to other processes; empty for plain HTTP
 * @param requireClientCertificate whether a control service or agent requires a trusted client certificate in every
 *     request that requires a token. A gateway never asks for one
 * @param nodeControlCommonNames on a PostgreSQL agent: the common names of the client certificates with which a
 *     {@code node-control} token is accepted, which are those of failover-service; empty accepts the token alone
 * @param agentCommonNames on failover-service: the same for an {@code agent} token. {@code {cluster}} in a name stands
 *     for the cluster of the request, which limits each agent to its own
 */
@ConfigurationProperties("holdfast.tls")
public record InternalTlsSettings(
        @DefaultValue("") String bundle,
        @DefaultValue("false") boolean requireClientCertificate,
        @DefaultValue List<String> nodeControlCommonNames,
        @DefaultValue List<String> agentCommonNames) {

    public InternalTlsSettings {
        if (requireClientCertificate && bundle.isEmpty()) {
            throw new IllegalArgumentException(
                    "holdfast.tls.bundle must be set when holdfast.tls.require-client-certificate is true");
        }
        if (bundle.isEmpty() && !(nodeControlCommonNames.isEmpty() && agentCommonNames.isEmpty())) {
            throw new IllegalArgumentException("holdfast.tls.bundle must be set when"
                    + " holdfast.tls.node-control-common-names or agent-common-names is");
        }
    }

    /** Returns whether any token is accepted only with certain client certificates. */
    public boolean hasCommonNames() {
        return !nodeControlCommonNames.isEmpty() || !agentCommonNames.isEmpty();
    }

    public boolean enabled() {
        return !bundle.isEmpty();
    }
}
