package dev.holdfast.failover.client;

import java.time.Duration;
import org.springframework.web.client.RestClient;

/** Creates HTTP clients for external servers. */
@FunctionalInterface
public interface HookClientFactory {

    /**
     * Returns a client without credentials whose requests, including reading the body, complete within {@code timeout}.
     */
    RestClient withTimeout(Duration timeout);
}
