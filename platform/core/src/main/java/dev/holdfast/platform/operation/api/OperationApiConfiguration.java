package dev.holdfast.platform.operation.api;

import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.write.WriteExecutor;
import io.swagger.v3.oas.models.media.StringSchema;
import java.util.UUID;
import org.springdoc.core.utils.SpringDocUtils;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Serves {@code /api/v1/operations}. The service that runs operations imports it. */
@Configuration(proxyBeanMethods = false)
@Import(OperationsController.class)
public class OperationApiConfiguration {

    static {
        SpringDocUtils.getConfig().replaceWithSchema(OperationId.class, new StringSchema().format("uuid"));
    }

    @Bean
    OperationStarter operationStarter(WriteExecutor writes) {
        return new OperationStarter(writes, UUID::randomUUID);
    }
}
