package dev.holdfast.platform.tls;

import java.util.Optional;

/** Names the servers that are called by an IP address which their certificates cannot contain, such as a pod's. */
public interface ServerNames {

    /** Verifies every server against the host in its URL. */
    ServerNames NONE = (_, _) -> Optional.empty();

    /** Returns the DNS name that the server's certificate must have; empty to verify it against {@code host}. */
    Optional<String> nameOf(String host, int port);
}
