package dev.holdfast.platform.postgres;

import com.zaxxer.hikari.HikariConfigMXBean;
import com.zaxxer.hikari.HikariDataSource;
import dev.holdfast.platform.client.SharedTokenAgents;
import dev.holdfast.platform.reconciler.ReconcilerAutoConfiguration;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.DecryptionException;
import dev.holdfast.platform.store.EncryptionKeys;
import dev.holdfast.platform.store.ObserverRegistry;
import dev.holdfast.platform.store.ReplicaReports;
import dev.holdfast.platform.store.StoreUnavailableException;
import dev.holdfast.platform.store.StoredSharedTokenAgents;
import dev.holdfast.platform.store.WarmUpTask;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.sql.SQLTransientException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.health.application.ReadinessStateHealthIndicator;
import org.springframework.boot.health.autoconfigure.application.AvailabilityHealthContributorAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.DataSourceUnwrapper;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcClientAutoConfiguration;
import org.springframework.boot.persistence.autoconfigure.EntityScan;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.data.jpa.repository.config.EnableJpaRepositories;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;

/**
 * Configures the cluster-state store on the application's data source. The database need not be available at startup.
 */
@AutoConfiguration(
        after = {
            ApplicationAvailabilityAutoConfiguration.class,
            DataSourceAutoConfiguration.class,
            FlywayAutoConfiguration.class,
            JdbcClientAutoConfiguration.class,
            HibernateJpaAutoConfiguration.class,
            ReconcilerAutoConfiguration.class
        },
        before = AvailabilityHealthContributorAutoConfiguration.class)
@ConditionalOnClass(HibernateJpaAutoConfiguration.class)
@ConditionalOnBean(DataSource.class)
@ConditionalOnMissingBean(ClusterStateStore.class)
@EnableConfigurationProperties(StoreProperties.class)
@EntityScan(basePackageClasses = PostgresStoreAutoConfiguration.class)
@EnableJpaRepositories(basePackageClasses = PostgresStoreAutoConfiguration.class, considerNestedRepositories = true)
@Import({
    StoreRepositories.class,
    StoreEncryption.class,
    PostgresAvailabilityHistory.class,
    PostgresLeases.class,
    PostgresNodeHeartbeats.class,
    PostgresRetention.class
})
public class PostgresStoreAutoConfiguration {

    private static final Logger log = LoggerFactory.getLogger(PostgresStoreAutoConfiguration.class);

    @Bean
    static StoreConnections storeConnections() {
        return new StoreConnections(System::nanoTime);
    }

    @Bean
    SharedTokenAgents sharedTokenAgents(ObjectProvider<ClusterStateStore> store) {
        return new StoredSharedTokenAgents(store::getObject);
    }

    @Bean
    EncryptionKeys encryptionKeys(StoreProperties properties) {
        EncryptionKeys keys = new EncryptionKeys(properties.encryptionKeys());
        if (keys.fingerprints().isEmpty()) {
            log.warn("Secrets are not encrypted in the store or in snapshots; set {}", EncryptionKeys.SETTING);
        } else {
            log.info("The fingerprints of {} are {}", EncryptionKeys.SETTING, keys.fingerprints());
        }
        return keys;
    }

    @Bean
    ReencryptionReconciler reencryptionReconciler(
            StoreTransactions transactions,
            JdbcClient jdbc,
            StoreEncryption encryption,
            Optional<MeterRegistry> meters) {
        ReencryptionReconciler reconciler = new ReencryptionReconciler(transactions, jdbc, encryption);
        Gauge.builder("holdfast.store.encryption.pending", () -> reconciler.isPending() ? 1 : 0)
                .description(
                        "0 if the store requires no encryption key other than the first of this replica, otherwise 1")
                .register(meters.orElseGet(SimpleMeterRegistry::new));
        return reconciler;
    }

    @Bean
    StoreTransactions storeTransactions(
            PlatformTransactionManager manager,
            JdbcTemplate jdbc,
            DataSource dataSource,
            Optional<StoreMigration> migration,
            StoreEncryption encryption) {
        HikariDataSource pool = requireHikariPool(dataSource);
        return new StoreTransactions(
                manager, jdbc, pool.getMaximumPoolSize(), () -> StoreConnections.evictAll(pool), () -> {
                    migration.flatMap(StoreMigration::pendingReason).ifPresent(reason -> {
                        throw new StoreUnavailableException(
                                reason, new SQLTransientException("the schema migration is pending"));
                    });
                    encryption.missingKey().ifPresent(reason -> {
                        throw new DecryptionException(reason);
                    });
                });
    }

    @Bean
    ChangeFeed storeChangeFeed(DataSource dataSource) {
        HikariDataSource pool = requireHikariPool(dataSource);
        return new ChangeFeed(
                () -> StoreConnections.openDedicated(pool, "change feed"),
                System::nanoTime,
                Thread.ofVirtual().name("store-change-feed").factory());
    }

    @Bean
    ClusterStateStore clusterStateStore(
            StoreTransactions transactions,
            StoreRepositories tables,
            ChangeFeed feed,
            StoreEncryption encryption,
            StoreProperties properties,
            Optional<MeterRegistry> meters) {
        return new PostgresClusterStateStore(
                transactions,
                tables,
                feed,
                encryption,
                properties.observerTtl(),
                System::nanoTime,
                meters.orElseGet(SimpleMeterRegistry::new));
    }

    @Bean
    StoreWarmUp storeWarmUp(
            StoreTransactions transactions,
            StoreRepositories tables,
            StoreEncryption encryption,
            List<WarmUpTask> tasks) {
        return new StoreWarmUp(transactions, tables, encryption, tasks, new Random());
    }

    @Bean
    ObserverRegistry observerRegistry(StoreTransactions transactions, JdbcClient jdbc, StoreProperties properties) {
        return new PostgresObserverRegistry(transactions, jdbc, properties.observerTtl());
    }

    @Bean
    ReplicaReports replicaReports(StoreTransactions transactions, JdbcClient jdbc, StoreEncryption encryption) {
        return new PostgresReplicaReports(transactions, jdbc, encryption.firstKey());
    }

    /** Applies only to services that run the schema migration. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnBean(Flyway.class)
    static class Migration {

        @Bean
        StoreMigration storeMigration() {
            return new StoreMigration(
                    Thread.ofPlatform().name("store-migration").daemon().factory());
        }

        /**
         * Replaces Spring's indicator. The service is ready once Spring reports readiness and the migration has
         * completed, unless it lacks an encryption key.
         */
        @Bean
        @ConditionalOnBean(ApplicationAvailability.class)
        ReadinessStateHealthIndicator readinessStateHealthIndicator(
                ApplicationAvailability availability, StoreMigration migration, StoreEncryption encryption) {
            return new ReadinessStateHealthIndicator(availability) {
                @Override
                protected AvailabilityState getState(ApplicationAvailability state) {
                    return migration.pendingReason().isPresent()
                                    || encryption.missingKey().isPresent()
                            ? ReadinessState.REFUSING_TRAFFIC
                            : super.getState(state);
                }
            };
        }
    }

    private static HikariDataSource requireHikariPool(DataSource dataSource) {
        HikariDataSource pool =
                DataSourceUnwrapper.unwrap(dataSource, HikariConfigMXBean.class, HikariDataSource.class);
        if (pool == null) {
            throw new IllegalStateException(
                    "the cluster-state store needs a Hikari pool; leave spring.datasource.type unset");
        }
        return pool;
    }
}
