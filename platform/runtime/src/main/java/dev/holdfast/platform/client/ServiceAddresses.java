package dev.holdfast.platform.client;

import java.net.URI;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The base URLs of the services, one for each replica.
 *
 * @param region the base URL of each replica of region-service
 * @param health the base URL of each replica of health-service
 * @param failover the base URL of each replica of failover-service
 * @param gateways the control port URLs of all gateways. A drain does not wait for a gateway that is not listed
 */
@ConfigurationProperties("holdfast.services")
public record ServiceAddresses(
        @DefaultValue("http://127.0.0.1:9101") List<URI> region,
        @DefaultValue("http://127.0.0.1:9201") List<URI> health,
        @DefaultValue("http://127.0.0.1:9301") List<URI> failover,
        @DefaultValue("http://127.0.0.1:9000") List<URI> gateways) {

    public ServiceAddresses {
        region = requireHttpUrls("region", region);
        health = requireHttpUrls("health", health);
        failover = requireHttpUrls("failover", failover);
        gateways = requireHttpUrls("gateways", gateways);
    }

    private static List<URI> requireHttpUrls(String name, List<URI> addresses) {
        for (URI address : addresses) {
            boolean http = "http".equals(address.getScheme()) || "https".equals(address.getScheme());
            if (!http || address.getHost() == null) {
                throw new IllegalArgumentException("holdfast.services." + name
                        + " must contain base URLs such as http://10.0.0.5:9101 (got " + address + ")");
            }
        }
        return List.copyOf(addresses);
    }
}
