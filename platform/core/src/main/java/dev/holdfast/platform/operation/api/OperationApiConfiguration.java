package dev.holdfast.platform.operation.api;

import dev.holdfast.platform.store.operation.OperationId;
import io.swagger.v3.oas.models.media.StringSchema;
import org.springdoc.core.utils.SpringDocUtils;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Serves {@code /api/v1/operations}. The service that runs operations imports it. */
@Configuration(proxyBeanMethods = false)
@Import({OperationsController.class, OperationStarter.class})
public class OperationApiConfiguration {

    static {
        SpringDocUtils.getConfig().replaceWithSchema(OperationId.class, new StringSchema().format("uuid"));
    }
}
