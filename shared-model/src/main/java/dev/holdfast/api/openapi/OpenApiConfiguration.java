package dev.holdfast.api.openapi;

import dev.holdfast.model.deployment.DeploymentId;
import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.evacuation.EvacuationId;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.operation.OperationId;
import dev.holdfast.model.publication.DnsName;
import dev.holdfast.model.replication.Lsn;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.routing.SafetyRuleId;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.DnsLabel;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.model.topology.ZoneId;
import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.info.Info;
import io.swagger.v3.oas.models.media.IntegerSchema;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.security.SecurityRequirement;
import io.swagger.v3.oas.models.security.SecurityScheme;
import java.time.Duration;
import java.util.List;
import org.springdoc.core.utils.SpringDocUtils;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/**
 * Adds bearer authentication and the schemas of value types to a service's OpenAPI document. Every service imports it,
 * so that each type has the same schema everywhere.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(OpenAPI.class)
public class OpenApiConfiguration {

    private static final String SCHEME = "bearer";

    static {
        SpringDocUtils schemas = SpringDocUtils.getConfig();
        for (Class<?> id : List.of(
                RegionId.class,
                ZoneId.class,
                ClusterId.class,
                NodeId.class,
                ObserverId.class,
                HostId.class,
                DeploymentId.class,
                EvacuationId.class)) {
            schemas.replaceWithSchema(
                    id, new StringSchema().pattern(DnsLabel.PATTERN).example("shop-1"));
            // Otherwise a @ParameterObject lists the query parameter "node" as "node.value".
            schemas.addSimpleTypesForParameterObject(id);
        }
        schemas.replaceWithSchema(
                RoutingControlId.class,
                new StringSchema().pattern(RoutingControlId.PATTERN).example("eu/shop"));
        schemas.replaceWithSchema(
                SafetyRuleId.class, new StringSchema().pattern(DnsLabel.PATTERN).example("two-regions"));
        schemas.replaceWithSchema(Lsn.class, new StringSchema().example("16/B374D848"));
        schemas.replaceWithSchema(OperationId.class, new StringSchema().format("uuid"));
        schemas.replaceWithSchema(Endpoint.class, new StringSchema().example("10.0.0.7:8080"));
        schemas.replaceWithSchema(DnsName.class, new StringSchema().example("orders.example.org."));
        schemas.replaceWithSchema(Duration.class, new StringSchema().example("500ms"));
        schemas.replaceWithSchema(
                Revision.class, new IntegerSchema().format("int64").example(42));
    }

    @Bean
    OpenAPI description(Environment environment) {
        return new OpenAPI()
                .info(new Info()
                        .title("Holdfast " + environment.getRequiredProperty("spring.application.name"))
                        .version("v1"))
                .components(new Components()
                        .addSecuritySchemes(
                                SCHEME,
                                new SecurityScheme()
                                        .type(SecurityScheme.Type.HTTP)
                                        .scheme("bearer")))
                .addSecurityItem(new SecurityRequirement().addList(SCHEME));
    }
}
