package dev.holdfast.gateway.settings;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.Environment;

/** Rejects the properties of Spring Cloud Gateway that would have no effect, or would break a port. */
public final class SpringCloudGatewayProperties {

    private static final String PREFIX = "spring.cloud.gateway";

    /** Like the keys below, without separators, which differ between files and environment variables. */
    private static final Pattern SUPPORTED =
            Pattern.compile("serverwebflux(streamingmediatypes|filtersecureheaders(?!enabled)).*");

    private static final Map<String, String> ALTERNATIVES = Map.of(
            "routes", "Declare the route in the routes of a cluster",
            "defaultfilters", "Add the filters to each route of a cluster",
            "globalcors", "Set cors on each route of a cluster",
            "httpclient", "Set holdfast.gateway.upstream.*, or the retries and tls of a cluster",
            "trustedproxies", "Set holdfast.gateway.trusted-proxies");

    private SpringCloudGatewayProperties() {}

    /**
     * Checks the properties that the user has set.
     *
     * @throws InvalidConfigurationPropertyValueException for the first unsupported one, without its value
     */
    public static void requireSupported(Environment environment) {
        Binder.get(environment)
                .bind(PREFIX, Bindable.mapOf(String.class, String.class))
                .ifBound(properties -> properties.keySet().forEach(SpringCloudGatewayProperties::requireSupported));
    }

    private static void requireSupported(String name) {
        String key = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
        if (SUPPORTED.matcher(key).matches()) {
            return;
        }
        String remedy = ALTERNATIVES.entrySet().stream()
                .filter(alternative -> key.replaceFirst("^serverwebflux", "").startsWith(alternative.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("Remove it");
        throw new InvalidConfigurationPropertyValueException(
                PREFIX + "." + name,
                "******",
                "Holdfast does not support this Spring Cloud Gateway property. " + remedy
                        + "; see docs/guides/migrating-proxies.md.");
    }
}
