package dev.holdfast.model.traffic;

import static java.util.Objects.requireNonNullElse;

import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.Optional;

/**
 * Defines how a server is verified: a node of a cluster whose protocol uses TLS, or a pooler.
 *
 * @param serverName name sent as SNI. Certificates must match it or the host of the node's address. Defaults to that
 *     host.
 * @param verify whether to verify the certificate chain and name. Defaults to {@code true}.
 * @param ca trusted CA certificates in PEM format. Defaults to the JVM's trust store.
 * @param clientBundle name of the Spring SSL bundle with the client certificate for nodes, which must start with
 *     {@code client-}. Not for poolers. Defaults to none.
 */
public record NodeTls(
        Optional<@Size(max = 253) @Pattern(regexp = NAME, message = NAME_MESSAGE) String> serverName,
        Boolean verify,
        Optional<@Size(max = 65_536) String> ca,
        Optional<
                        @Pattern(
                                regexp = CLIENT_BUNDLE_PREFIX + "[a-z0-9-]{1,56}",
                                message = "must be the lower-case name of an SSL bundle that starts with \"client-\"")
                        String>
                clientBundle) {

    public static final String CLIENT_BUNDLE_PREFIX = "client-";

    /** Matches a host name that can be sent with SNI. */
    public static final String NAME =
            "([A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?\\.)*[A-Za-z]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?";

    public static final String NAME_MESSAGE = "must be a host name, such as shop.example.com";

    public static final NodeTls DEFAULT = new NodeTls(Optional.empty(), true, Optional.empty());

    public NodeTls {
        verify = requireNonNullElse(verify, true);
    }

    /** Creates settings without a client certificate. */
    public NodeTls(Optional<String> serverName, Boolean verify, Optional<String> ca) {
        this(serverName, verify, ca, Optional.empty());
    }
}
