package dev.holdfast.region.retention;

import dev.holdfast.platform.store.Leases;
import dev.holdfast.platform.store.StoreRetention;
import java.time.Duration;
import java.util.UUID;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.FixedDelayTask;

@Configuration(proxyBeanMethods = false)
@EnableScheduling
@EnableConfigurationProperties(RetentionSettings.class)
class RetentionConfiguration {

    /** Gives a newly started service time to begin serving first. */
    private static final Duration INITIAL_DELAY = Duration.ofMinutes(1);

    @Bean
    RetentionJob retention(StoreRetention store, Leases leases, RetentionSettings settings) {
        return new RetentionJob(store, leases, settings, "region-service-" + UUID.randomUUID());
    }

    @Bean
    SchedulingConfigurer retentionSchedule(RetentionJob retention, RetentionSettings settings) {
        return tasks -> tasks.addFixedDelayTask(new FixedDelayTask(retention::run, settings.interval(), INITIAL_DELAY));
    }
}
