package dev.holdfast.platform.tls;

import dev.holdfast.model.traffic.NodeTls;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import javax.net.ssl.KeyManagerFactory;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;

/**
 * Holds the client certificates that clusters may present to their nodes. Only SSL bundles whose names start with
 * {@value NodeTls#CLIENT_BUNDLE_PREFIX} qualify, so that a declaration cannot use the other keys of a process. Thread-safe.
 */
public final class ClientBundles {

    public static final ClientBundles NONE = new ClientBundles(new DefaultSslBundleRegistry());

    private final Map<String, KeyManagerFactory> keysByName = new ConcurrentHashMap<>();

    /**
     * TLS settings with their current client certificate. Suitable as a cache key, because a renewal changes it.
     *
     * @param keys empty if no client certificate is presented
     */
    public record ResolvedTls(NodeTls settings, Optional<KeyManagerFactory> keys) {}

    /** Loads the keys now and after each update, so that an unreadable file never fails a request. */
    public ClientBundles(SslBundles bundles) {
        for (String name : bundles.getBundleNames()) {
            if (name.startsWith(NodeTls.CLIENT_BUNDLE_PREFIX)) {
                Consumer<SslBundle> load =
                        bundle -> keysByName.put(name, bundle.getManagers().getKeyManagerFactory());
                bundles.addBundleUpdateHandler(name, load);
                load.accept(bundles.getBundle(name));
            }
        }
    }

    /** @throws NoSuchSslBundleException if this process lacks the bundle that the settings name */
    public ResolvedTls resolve(NodeTls settings) {
        return new ResolvedTls(settings, settings.clientBundle().map(this::keysOf));
    }

    private KeyManagerFactory keysOf(String name) {
        KeyManagerFactory keys = keysByName.get(name);
        if (keys == null) {
            throw new NoSuchSslBundleException(
                    name,
                    "tls.clientBundle " + name + " is not configured in this process; set spring.ssl.bundle.pem."
                            + name);
        }
        return keys;
    }
}
