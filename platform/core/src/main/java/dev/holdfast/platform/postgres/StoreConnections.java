package dev.holdfast.platform.postgres;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import dev.holdfast.platform.client.SaltedPasswordCache;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Properties;
import java.util.function.LongSupplier;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;

/** Makes a pool whose URL has several hosts follow the store's primary, and opens connections outside a pool. */
record StoreConnections(LongSupplier nanoClock) implements DestructionAwareBeanPostProcessor {

    static {
        SaltedPasswordCache.install();
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        if (bean instanceof HikariDataSource pool && PrimaryDataSource.hasSeveralHosts(pool.getJdbcUrl())) {
            PrimaryDataSource source =
                    new PrimaryDataSource(pool.getJdbcUrl(), driverProperties(pool), () -> evictAll(pool), nanoClock);
            pool.setDataSource(source);
            source.start(Thread.ofPlatform().name("store-host-", 1).daemon().factory());
        }
        return bean;
    }

    @Override
    public boolean requiresDestruction(Object bean) {
        return bean instanceof HikariDataSource;
    }

    @Override
    public void postProcessBeforeDestruction(Object bean, String beanName) {
        if (bean instanceof HikariDataSource pool && pool.getDataSource() instanceof PrimaryDataSource source) {
            source.close();
        }
    }

    /** Closes the idle connections now, and the others when they are returned. */
    static void evictAll(HikariDataSource pool) {
        HikariPoolMXBean connections = pool.getHikariPoolMXBean();
        if (connections != null) {
            connections.softEvictConnections();
        }
    }

    /** Opens a connection with the pool's settings, and appends {@code purpose} to its application name. */
    static Connection openDedicated(HikariDataSource pool, String purpose) throws SQLException {
        Properties properties = driverProperties(pool);
        properties.setProperty("ApplicationName", properties.getProperty("ApplicationName", "") + " " + purpose);
        return pool.getDataSource() instanceof PrimaryDataSource source
                ? source.connect(properties)
                : DriverManager.getConnection(pool.getJdbcUrl(), properties);
    }

    private static Properties driverProperties(HikariDataSource pool) {
        Properties properties = new Properties();
        pool.getDataSourceProperties()
                .forEach((name, value) -> properties.setProperty(name.toString(), value.toString()));
        // Credentials are absent with trust, peer or certificate authentication.
        Optional.ofNullable(pool.getUsername()).ifPresent(user -> properties.setProperty("user", user));
        Optional.ofNullable(pool.getPassword()).ifPresent(password -> properties.setProperty("password", password));
        return properties;
    }
}
