package dev.holdfast.platform.client;

import dev.holdfast.model.network.Endpoint;
import dev.holdfast.platform.tls.InternalTls;
import java.net.URI;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What this process presents when it calls another Holdfast process. Thread-safe.
 *
 * @param token supplies the current service token; ask for it before each request, because it can be rotated
 * @param tls empty if the installation uses plain HTTP
 */
public record Credentials(
        Supplier<Optional<String>> token, Optional<InternalTls> tls, SharedTokenAgents sharedTokenAgents) {

    /** No token, and the JDK's certificate authorities: for servers that are not part of Holdfast. */
    public static final Credentials NONE = new Credentials(Optional::empty, Optional.empty());

    public Credentials(Supplier<Optional<String>> token, Optional<InternalTls> tls) {
        this(token, tls, SharedTokenAgents.NONE);
    }

    /** Returns the base URL of an agent. */
    public URI urlOf(Endpoint agent) {
        return URI.create((tls.isPresent() ? "https://" : "http://") + agent);
    }
}
