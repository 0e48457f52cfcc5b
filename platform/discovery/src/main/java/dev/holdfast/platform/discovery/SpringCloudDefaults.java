package dev.holdfast.platform.discovery;

import java.util.Map;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.env.DefaultPropertiesPropertySource;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.env.CompositePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Sets Spring Cloud defaults and makes a failed ConfigMap import fatal. These defaults are not in
 * {@code holdfast-defaults.yaml} because the gateway's child contexts run the import before they inherit that file.
 */
final class SpringCloudDefaults implements EnvironmentPostProcessor, Ordered {

    private static final String CONFIG = "spring.cloud.kubernetes.config.";

    private static final Map<String, Object> DEFAULTS = Map.ofEntries(
            Map.entry(CONFIG + "fail-fast", "true"),
            Map.entry(CONFIG + "read-type", "single"),
            Map.entry(CONFIG + "include-profile-specific-sources", "false"),
            Map.entry("spring.cloud.kubernetes.secrets.enabled", "false"),
            // Logs a stack trace for every retry during an outage. The informers' exception handlers log one line.
            Map.entry("logging.level.io.fabric8.kubernetes.client.informers.impl.cache.Reflector", "error"),
            // Spring Cloud Commons otherwise waits up to a second for a reverse DNS lookup that Holdfast does not use.
            Map.entry("spring.cloud.inetutils.timeout-seconds", "0"));

    @Override
    public int getOrder() {
        return ConfigDataEnvironmentPostProcessor.ORDER - 1;
    }

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        DefaultPropertiesPropertySource.addOrMerge(DEFAULTS, environment.getPropertySources());
        ApplicationContextInitializer<ConfigurableApplicationContext> check =
                context -> rejectEmptyImport(context.getEnvironment());
        application.addInitializers(check);
    }

    /** Spring Cloud Kubernetes 5.0.5 treats a missing ConfigMap as an empty one, even with {@code fail-fast}. */
    private static void rejectEmptyImport(ConfigurableEnvironment environment) {
        if (environment.getPropertySources().get("composite-configmap") instanceof CompositePropertySource imported
                && imported.getPropertyNames().length == 0) {
            throw new InvalidConfigurationPropertyValueException(
                    CONFIG + "name",
                    environment.getProperty(CONFIG + "name"),
                    "The ConfigMap is missing or empty. Create it with at least one setting, or disable the import.");
        }
    }
}
