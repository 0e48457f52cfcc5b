package dev.holdfast.platform.discovery;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A headless Kubernetes Service and the result of its last DNS lookup. One thread updates it; any thread may read. */
final class HeadlessService {

    private static final Logger log = LoggerFactory.getLogger(HeadlessService.class);

    /** Resolves a host name to all of its addresses. May block. */
    interface Resolver {
        InetAddress[] resolve(String host) throws UnknownHostException;
    }

    private final URI url;
    private final String name;
    private volatile List<URI> resolved = List.of();
    private volatile boolean failing;

    HeadlessService(String key, List<URI> configured) {
        if (configured.size() != 1
                || !Character.isLetter(configured.getFirst().getHost().charAt(0))
                || configured.getFirst().getPort() < 0) {
            throw new IllegalArgumentException("holdfast.services." + key
                    + " must be one URL of a headless Service, http://NAME.NAMESPACE.svc:PORT,"
                    + " when holdfast.discovery.type is kubernetes (got " + configured + ")");
        }
        this.url = configured.getFirst();
        this.name = url.getHost().split("\\.", 2)[0];
    }

    String name() {
        return name;
    }

    /** Returns the same URL for a pod whether DNS or the API reported it, because callers key their state by URL. */
    URI podUrl(InetAddress address) {
        String host = address instanceof Inet6Address ? "[" + address.getHostAddress() + "]" : address.getHostAddress();
        return URI.create(url.getScheme() + "://" + host + ":" + url.getPort() + url.getRawPath());
    }

    List<URI> resolvedUrls() {
        return resolved;
    }

    /** Keeps the previous result if the lookup fails: cluster DNS can be down together with the API server. */
    void resolve(Resolver resolver) {
        try {
            resolved = Arrays.stream(resolver.resolve(url.getHost()))
                    .map(this::podUrl)
                    .toList();
            failing = false;
        } catch (UnknownHostException e) {
            if (!failing) {
                log.warn("Cannot resolve {}, retrying: {}", url.getHost(), e.getMessage());
            }
            failing = true;
        }
    }

    void clearResolved() {
        resolved = List.of();
    }
}
