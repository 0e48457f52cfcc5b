package dev.holdfast.region.request;

import dev.holdfast.platform.openapi.OpenApiConfiguration;
import dev.holdfast.region.deployment.model.DeploymentId;
import dev.holdfast.region.evacuation.model.EvacuationId;
import dev.holdfast.region.safety.SafetyRuleId;
import io.swagger.v3.oas.models.OpenAPI;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Configuration;

/** Adds the ID types of this service to its OpenAPI document. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(OpenAPI.class)
class IdSchemaConfiguration {

    static {
        OpenApiConfiguration.registerId(DeploymentId.class, "shop-1");
        OpenApiConfiguration.registerId(EvacuationId.class, "shop-1");
        OpenApiConfiguration.registerId(SafetyRuleId.class, "two-regions");
    }
}
