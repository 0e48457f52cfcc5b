package dev.holdfast.region.retention;

import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.StoreRetention;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(RetentionSettings.class)
class RetentionConfiguration {

    @Bean
    Controller<?> retentionController(ReconcilerRuntime runtime, StoreRetention store, RetentionSettings settings) {
        return runtime.newController(RetentionReconciler.OPTIONS, new RetentionReconciler(store, settings));
    }
}
