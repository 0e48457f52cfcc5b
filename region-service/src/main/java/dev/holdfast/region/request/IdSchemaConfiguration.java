package dev.holdfast.region.request;

import dev.holdfast.platform.openapi.OpenApiConfiguration;
import dev.holdfast.region.model.deployment.DeploymentId;
import dev.holdfast.region.model.evacuation.EvacuationId;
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
