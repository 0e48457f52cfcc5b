package dev.holdfast.failover;

import dev.holdfast.platform.web.VirtualThreadWatchdog;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Starts the failover-service. */
@SpringBootApplication
public class FailoverServiceApplication {

    public static void main(String[] arguments) {
        VirtualThreadWatchdog.install();
        SpringApplication.run(FailoverServiceApplication.class, arguments);
    }
}
