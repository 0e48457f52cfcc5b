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
        // Fencing and leases identify processes and boots through /proc.
        if (!System.getProperty("os.name").equals("Linux")) {
            throw new IllegalStateException("node-agent runs only on Linux (got " + System.getProperty("os.name")
                    + "). Use Docker Compose; see docs/getting-started/compose.md.");
        }
        // Start scripts of version 0.1 may set this property, but the jar has no generated bean definitions.
        System.clearProperty("spring.aot.enabled");
        VirtualThreadWatchdog.install();
        SpringApplication.run(NodeAgentApplication.class, arguments);
    }
}
