package shop;

import java.time.Duration;
import java.util.UUID;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A Spring Boot application without settings of its own, which inserts rows until it is stopped. For each acknowledged
 * row, it prints {@code acknowledged ID EPOCH_MILLIS}.
 */
@EnableAutoConfiguration
public class ShopApplication {

    private static final Duration INTERVAL = Duration.ofMillis(50);

    public static void main(String[] arguments) throws InterruptedException {
        JdbcTemplate database =
                SpringApplication.run(ShopApplication.class, arguments).getBean(JdbcTemplate.class);
        boolean hasTable = false;
        while (true) {
            try {
                if (!hasTable) {
                    database.execute("CREATE TABLE IF NOT EXISTS orders (id text PRIMARY KEY)");
                    hasTable = true;
                }
                String id = UUID.randomUUID().toString();
                database.update("INSERT INTO orders VALUES (?)", id);
                System.out.println("acknowledged " + id + " " + System.currentTimeMillis());
            } catch (DataAccessException e) {
                System.out.println("failed: " + e.getMostSpecificCause());
            }
            Thread.sleep(INTERVAL);
        }
    }
}
