package dev.holdfast.platform.postgres;

import dev.holdfast.platform.store.AvailabilityHistory;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.EncryptionKeys;
import dev.holdfast.platform.store.Leases;
import dev.holdfast.platform.store.NodeHeartbeats;
import dev.holdfast.platform.store.ObserverRegistry;
import dev.holdfast.platform.store.ReplicaReports;
import dev.holdfast.platform.store.StoreRetention;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.health.application.ReadinessStateHealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcClientAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** The store on a given database, built with the auto-configuration and the default settings of the services. */
public final class PostgresStoreFixture implements AutoCloseable {

    private final ConfigurableApplicationContext context;

    private PostgresStoreFixture(ConfigurableApplicationContext context) {
        this.context = context;
    }

    /** Migrates the database and opens the store. {@code properties} ({@code name=value}) override the defaults. */
    public static PostgresStoreFixture open(PostgresForTests.Database database, String... properties) {
        List<String> arguments = new ArrayList<>();
        arguments.add("--spring.config.location=classpath:holdfast-defaults.yaml,classpath:holdfast-store.yaml");
        arguments.add("--spring.application.name=store-test");
        arguments.add("--spring.datasource.url=" + database.url());
        arguments.add("--spring.datasource.username=" + database.username());
        arguments.add("--spring.datasource.password=" + database.password());
        arguments.add("--logging.structured.format.console=");
        List.of(properties).forEach(property -> arguments.add("--" + property));
        return new PostgresStoreFixture(new SpringApplicationBuilder(Wiring.class)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .run(arguments.toArray(String[]::new)));
    }

    public ClusterStateStore store() {
        return context.getBean(ClusterStateStore.class);
    }

    /** Returns the same store with a different clock for the transaction deadline. */
    ClusterStateStore storeWith(LongSupplier nanoClock) {
        return storeWith(context.getBean(ChangeFeed.class), nanoClock);
    }

    /** Returns the same store with a different change feed. */
    ClusterStateStore storeWith(ChangeFeed feed) {
        return storeWith(feed, System::nanoTime);
    }

    private ClusterStateStore storeWith(ChangeFeed feed, LongSupplier nanoClock) {
        return new PostgresClusterStateStore(
                context.getBean(StoreTransactions.class),
                context.getBean(StoreRepositories.class),
                feed,
                context.getBean(StoreEncryption.class),
                context.getBean(StoreProperties.class).observerTtl(),
                nanoClock,
                new SimpleMeterRegistry());
    }

    /** Returns the store as a replica with these encryption keys sees it. It shares this fixture's connections. */
    Replica replica(String... keys) {
        StoreEncryption encryption = new StoreEncryption(new EncryptionKeys(List.of(keys)));
        StoreTransactions transactions = context.getBean(StoreTransactions.class);
        StoreRepositories tables = context.getBean(StoreRepositories.class);
        return new Replica(
                new PostgresClusterStateStore(
                        transactions,
                        tables,
                        context.getBean(ChangeFeed.class),
                        encryption,
                        context.getBean(StoreProperties.class).observerTtl(),
                        System::nanoTime,
                        new SimpleMeterRegistry()),
                new PostgresReplicaReports(transactions, tables.jdbc(), encryption.firstKey()),
                new ReencryptionReconciler(transactions, tables.jdbc(), encryption));
    }

    record Replica(ClusterStateStore store, ReplicaReports reports, ReencryptionReconciler reconciler) {

        void report(String id) {
            reports.publish(id, new ReplicaReports.Report("test", List.of(), List.of()));
        }

        void reencryptAll() {
            boolean more = true;
            while (more) {
                more = reconciler.reencrypt();
            }
        }

        boolean isPending() {
            return !reconciler.keys().isEmpty();
        }
    }

    StoreWarmUp warmUp() {
        return context.getBean(StoreWarmUp.class);
    }

    Status readiness() {
        return context.getBean(ReadinessStateHealthIndicator.class).health().getStatus();
    }

    public Leases leases() {
        return context.getBean(Leases.class);
    }

    public ObserverRegistry observers() {
        return context.getBean(ObserverRegistry.class);
    }

    public NodeHeartbeats heartbeats() {
        return context.getBean(NodeHeartbeats.class);
    }

    ReplicaReports reports() {
        return context.getBean(ReplicaReports.class);
    }

    AvailabilityHistory history() {
        return context.getBean(AvailabilityHistory.class);
    }

    public StoreRetention retention() {
        return context.getBean(StoreRetention.class);
    }

    @Override
    public void close() {
        context.close();
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({
        ApplicationAvailabilityAutoConfiguration.class,
        DataSourceAutoConfiguration.class,
        DataSourceTransactionManagerAutoConfiguration.class,
        JdbcTemplateAutoConfiguration.class,
        JdbcClientAutoConfiguration.class,
        TransactionAutoConfiguration.class,
        HibernateJpaAutoConfiguration.class,
        FlywayAutoConfiguration.class,
        PostgresStoreAutoConfiguration.class
    })
    static class Wiring {}
}
