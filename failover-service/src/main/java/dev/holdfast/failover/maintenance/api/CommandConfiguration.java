package dev.holdfast.failover.maintenance.api;

import dev.holdfast.platform.operation.api.OperationApiConfiguration;
import java.util.UUID;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Configures the API that starts node operations, and that of operations in general. */
@Configuration(proxyBeanMethods = false)
@Import(OperationApiConfiguration.class)
class CommandConfiguration {

    @Bean
    OperationCommands operationCommands() {
        return new OperationCommands(UUID::randomUUID);
    }
}
