package dev.holdfast.platform.discovery;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;

/**
 * Disables the auto-configuration of Spring Cloud Kubernetes, Commons and Context. In a pod it would call the API server
 * during startup and from health indicators; elsewhere it would create unused beans.
 */
final class SpringCloudAutoConfigurationFilter implements AutoConfigurationImportFilter {

    private static final List<String> PACKAGES = List.of(
            "org.springframework.cloud.autoconfigure.",
            "org.springframework.cloud.client.",
            "org.springframework.cloud.commons.",
            "org.springframework.cloud.configuration.",
            "org.springframework.cloud.kubernetes.");

    @Override
    public boolean[] match(@Nullable String[] candidates, AutoConfigurationMetadata metadata) {
        boolean[] enabled = new boolean[candidates.length];
        for (int i = 0; i < candidates.length; i++) {
            String candidate = candidates[i];
            enabled[i] = candidate == null || PACKAGES.stream().noneMatch(candidate::startsWith);
        }
        return enabled;
    }
}
