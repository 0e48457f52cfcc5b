package dev.holdfast.region;

import dev.holdfast.platform.web.VirtualThreadWatchdog;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Entry point of region-service. */
@SpringBootApplication
public class RegionServiceApplication {

    public static void main(String[] arguments) {
        VirtualThreadWatchdog.install();
        SpringApplication.run(RegionServiceApplication.class, arguments);
    }
}
