package dev.holdfast.region;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Entry point of region-service. */
@SpringBootApplication
public class RegionServiceApplication {

    public static void main(String[] arguments) {
        SpringApplication.run(RegionServiceApplication.class, arguments);
    }
}
