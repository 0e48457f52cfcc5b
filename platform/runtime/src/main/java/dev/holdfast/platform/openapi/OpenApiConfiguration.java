package dev.holdfast.platform.openapi;

import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.DnsLabel;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.publication.DnsName;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.secret.SecretUrl;
import dev.holdfast.model.traffic.RouteRule;
import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.info.Info;
import io.swagger.v3.oas.models.media.ComposedSchema;
import io.swagger.v3.oas.models.media.IntegerSchema;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.security.SecurityRequirement;
import io.swagger.v3.oas.models.security.SecurityScheme;
import java.time.Duration;
import java.util.stream.Stream;
import org.springdoc.core.utils.SpringDocUtils;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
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
@ConditionalOnBooleanProperty(name = "springdoc.api-docs.enabled", matchIfMissing = true)
public class OpenApiConfiguration {

    private static final String SCHEME = "bearer";

    static {
        SpringDocUtils schemas = SpringDocUtils.getConfig();
        Stream.of(RegionId.class, ZoneId.class, ClusterId.class, NodeId.class, ObserverId.class, HostId.class)
                .forEach(id -> registerId(id, "shop-1"));
        schemas.replaceWithSchema(
                RoutingControlId.class,
                new StringSchema().pattern(RoutingControlId.PATTERN).example("eu/shop"));
        Schema<?> expandedRule = new ObjectSchema()
                .addProperty("name", new StringSchema().description("Name of the Spring Cloud Gateway factory."))
                .addProperty(
                        "args", new ObjectSchema().additionalProperties(true).description("Arguments by name."))
                .addRequiredItem("name");
        schemas.replaceWithSchema(
                RouteRule.class,
                new ComposedSchema().addOneOfItem(new StringSchema()).addOneOfItem(expandedRule));
        schemas.replaceWithSchema(Secret.class, new StringSchema());
        schemas.replaceWithSchema(SecretUrl.class, new StringSchema().example("https://files.example.com/shop.jar"));
        schemas.replaceWithSchema(Lsn.class, new StringSchema().example("16/B374D848"));
        schemas.replaceWithSchema(Endpoint.class, new StringSchema().example("10.0.0.7:8080"));
        schemas.replaceWithSchema(DnsName.class, new StringSchema().example("orders.example.org."));
        schemas.replaceWithSchema(Duration.class, new StringSchema().example("500ms"));
        schemas.replaceWithSchema(
                Revision.class, new IntegerSchema().format("int64").example(42));
    }

    /** Documents an ID type as a DNS label. A service calls this for its own types in a static initializer. */
    public static void registerId(Class<?> id, String example) {
        // Without the second call, a @ParameterObject lists the query parameter "node" as "node.value".
        SpringDocUtils.getConfig()
                .replaceWithSchema(
                        id, new StringSchema().pattern(DnsLabel.PATTERN).example(example))
                .addSimpleTypesForParameterObject(id);
    }

    @Bean
    OpenAPI description(Environment environment) {
        String title = "Holdfast " + environment.getRequiredProperty("spring.application.name");
        SecurityScheme bearer =
                new SecurityScheme().type(SecurityScheme.Type.HTTP).scheme("bearer");
        return new OpenAPI()
                .info(new Info().title(title).version("v1"))
                .components(new Components().addSecuritySchemes(SCHEME, bearer))
                .addSecurityItem(new SecurityRequirement().addList(SCHEME));
    }
}
