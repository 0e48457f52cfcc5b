package dev.holdfast.failover.client;

import java.time.Duration;
import org.springframework.web.client.RestClient;

/** Creates HTTP clients for external servers. */
@FunctionalInterface
public interface HookClientFactory {

    /** Returns a client without credentials. The timeout includes reading the response body. */
    RestClient withTimeout(Duration timeout);
}
