package dev.holdfast.region.journal;

import dev.holdfast.platform.store.ClusterStateStore;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(JournalSettings.class)
class JournalConfiguration {

    @Bean
    JournalStreamManager journalStreams(ClusterStateStore store, JournalSettings settings) {
        return new JournalStreamManager(
                store, settings, Thread.ofVirtual().name("journal-stream-", 0).factory(), System::nanoTime);
    }

    @Bean
    MeterBinder journalStreamCount(JournalStreamManager manager) {
        return registry -> Gauge.builder("holdfast.journal.streams", manager, JournalStreamManager::openStreamCount)
                .description("Number of open journal streams on this replica")
                .register(registry);
    }
}
