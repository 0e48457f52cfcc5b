package dev.holdfast.platform.discovery;

import java.net.URI;
import java.util.Map;
import org.springframework.cloud.client.ServiceInstance;

/** A replica identified by its base URL. Spring Cloud's {@code DefaultServiceInstance} would drop the path. */
record BaseUrlInstance(String serviceId, URI url) implements ServiceInstance {

    @Override
    public String getServiceId() {
        return serviceId;
    }

    @Override
    public String getHost() {
        return url.getHost();
    }

    @Override
    public int getPort() {
        return url.getPort() >= 0 ? url.getPort() : (isSecure() ? 443 : 80);
    }

    @Override
    public boolean isSecure() {
        return "https".equals(url.getScheme());
    }

    @Override
    public URI getUri() {
        return url;
    }

    @Override
    public Map<String, String> getMetadata() {
        return Map.of();
    }
}
