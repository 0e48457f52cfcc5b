package dev.holdfast.failover.primary;

import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.web.ProblemWriter;
import dev.holdfast.platform.write.IdempotencyHandler;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configures the beans of the primary API. */
@Configuration(proxyBeanMethods = false)
class PrimaryConfiguration {

    @Bean
    PrimaryRequestHandler primaryRequestHandler(
            ClusterStateStore store, IdempotencyHandler idempotency, ProblemWriter problems) {
        return new PrimaryRequestHandler(store, idempotency, problems);
    }
}
