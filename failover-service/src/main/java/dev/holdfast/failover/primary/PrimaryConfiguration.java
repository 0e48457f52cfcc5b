package dev.holdfast.failover.primary;

import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.write.Idempotency;
import dev.holdfast.platform.web.ProblemWriter;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Wires the API of primaries. */
@Configuration(proxyBeanMethods = false)
class PrimaryConfiguration {

    @Bean
    PrimaryAnswers primaryAnswers(ClusterStateStore store, Idempotency idempotency, ProblemWriter problems) {
        return new PrimaryAnswers(store, idempotency, problems);
    }
}
