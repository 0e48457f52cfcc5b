package dev.holdfast.agent;

import dev.holdfast.platform.web.VirtualThreadWatchdog;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/**
 * Starts the agent of a PostgreSQL node or of an application host. Each mode has its own configuration class, which
 * scans for the components that it needs.
 */
@SpringBootApplication(scanBasePackages = "dev.holdfast.agent.config")
public class NodeAgentApplication {

    public static void main(String[] arguments) {
        VirtualThreadWatchdog.install();
        SpringApplication.run(NodeAgentApplication.class, arguments);
    }
}
