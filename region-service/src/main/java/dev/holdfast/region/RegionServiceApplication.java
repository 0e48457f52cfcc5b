package dev.holdfast.region;

import dev.holdfast.platform.web.VirtualThreadWatchdog;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;

/** Entry point of region-service. */
@SpringBootApplication
@ConfigurationPropertiesScan
public class RegionServiceApplication {

    public static void main(String[] arguments) {
        VirtualThreadWatchdog.install();
        SpringApplication.run(RegionServiceApplication.class, arguments);
    }
}
