package dev.holdfast.agent.clock;

import dev.holdfast.agent.postgres.engine.PostgresEngine;
import java.time.InstantSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configures the estimate of the store's time. */
@Configuration(proxyBeanMethods = false)
class ClockConfiguration {

    @Bean
    StoreClock storeClock(PostgresEngine engine, InstantSource clock) {
        return new StoreClock(engine.localServer(), clock, System::nanoTime);
    }
}
