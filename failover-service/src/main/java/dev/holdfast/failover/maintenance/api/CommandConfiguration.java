package dev.holdfast.failover.maintenance.api;

import dev.holdfast.platform.store.operation.OperationId;
import io.swagger.v3.oas.models.media.StringSchema;
import java.util.UUID;
import org.springdoc.core.utils.SpringDocUtils;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configures the beans of the operations API. */
@Configuration(proxyBeanMethods = false)
class CommandConfiguration {

    static {
        SpringDocUtils.getConfig().replaceWithSchema(OperationId.class, new StringSchema().format("uuid"));
    }

    @Bean
    OperationCommands operationCommands() {
        return new OperationCommands(UUID::randomUUID);
    }
}
