package dev.holdfast.platform.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Tests the default settings of the connection pool. */
class StorePoolIT {

    private final AtomicBoolean isLost = new AtomicBoolean();

    @Test
    void recoversIfItsFirstConnectionIsLostDuringTheSetup() throws Exception {
        var database = PostgresForTests.freshDatabase();
        var defaults = new YamlPropertySourceLoader().load("store", new ClassPathResource("holdfast-store.yaml"));
        try (HikariDataSource pool = new Binder(ConfigurationPropertySources.from(defaults))
                .bindOrCreate("spring.datasource.hikari", HikariDataSource.class)) {
            DataSource driver = new DriverManagerDataSource(database.url(), database.username(), database.password());
            pool.setDataSource(new DelegatingDataSource(driver) {
                @Override
                public Connection getConnection() throws SQLException {
                    return loseOnce(super.getConnection());
                }
            });

            await().atMost(Duration.ofSeconds(30)).ignoreExceptions().until(() -> {
                try (Connection connection = pool.getConnection()) {
                    return connection.isValid(0);
                }
            });
        }
        assertThat(isLost).isTrue();
    }

    private Connection loseOnce(Connection connection) {
        InvocationHandler handler = (_, method, arguments) -> {
            if (method.getName().equals("getTransactionIsolation") && !isLost.getAndSet(true)) {
                connection.close();
            }
            try {
                return method.invoke(connection, arguments);
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        };
        return (Connection)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Connection.class}, handler);
    }
}
