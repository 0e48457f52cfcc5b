package dev.holdfast.agent.backup;

import dev.holdfast.agent.backup.storage.Repositories;
import dev.holdfast.agent.clock.StoreClock;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import java.time.Duration;
import java.time.InstantSource;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configures WAL archiving and backup jobs. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(BackupToolSettings.class)
class BackupJobConfiguration {

    private static final Duration RESPONSE_WAIT = Duration.ofSeconds(1);

    /** Twice this is less than the time for which failover-service and the gateway wait for a response. */
    private static final Duration LISTING_WAIT = Duration.ofSeconds(12);

    @Bean
    Repositories repositories(PostgresEngine engine, BackupToolSettings settings, StoreClock clock) {
        return new Repositories(engine.localServer(), engine.binaries(), settings.pgbackrest(), clock::now);
    }

    @Bean
    SharedListings sharedListings(Repositories repositories, CommitSampler commits, InstantSource clock) {
        return new SharedListings(repositories::open, commits::addCommits, clock, System::nanoTime, LISTING_WAIT);
    }

    @Bean
    BackupJobs backupJobs(BackupTasks tasks) {
        return new BackupJobs(tasks, RESPONSE_WAIT);
    }
}
