package dev.holdfast.health.alert.api;

import dev.holdfast.health.alert.state.AlertResources;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.platform.access.ClusterOwnership;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.NumberUtils;

/** Opens an alert or a silence to the callers who may access the cluster in its labels. */
@Configuration(proxyBeanMethods = false)
class AlertAccessConfiguration {

    @Bean
    ClusterOwnership alertOwnership() {
        return new ClusterOwnership(
                "alerts",
                (view, id) ->
                        AlertsController.find(view, parseId(id)).flatMap(alert -> Signal.clusterOf(alert.labels())));
    }

    @Bean
    ClusterOwnership silenceOwnership() {
        return new ClusterOwnership(
                "silences",
                (view, id) -> view.resource(AlertResources.SILENCE, parseId(id))
                        .flatMap(silence -> Signal.clusterOf(silence.labels())));
    }

    /** Converts the ID exactly as the handler does. */
    private static long parseId(String id) {
        return NumberUtils.parseNumber(id, Long.class);
    }
}
