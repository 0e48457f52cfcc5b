package dev.holdfast.failover.command;

import dev.holdfast.failover.operation.OperationTimeouts;
import java.util.UUID;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configures the beans of the operations API. */
@Configuration(proxyBeanMethods = false)
class CommandConfiguration {

    @Bean
    OperationCommands operationCommands(OperationTimeouts operationTimeouts) {
        return new OperationCommands(operationTimeouts, UUID::randomUUID);
    }
}
