package dev.holdfast.platform.web;

import dev.holdfast.api.problem.Problem;
import io.swagger.v3.core.converter.ModelConverters;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.media.BooleanSchema;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.parameters.HeaderParameter;
import io.swagger.v3.oas.models.parameters.QueryParameter;
import io.swagger.v3.oas.models.responses.ApiResponse;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springdoc.core.customizers.GlobalOpenApiCustomizer;
import org.springdoc.core.customizers.GlobalOperationCustomizer;
import org.springdoc.core.customizers.ParameterCustomizer;
import org.springdoc.core.utils.SpringDocUtils;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpHeaders;
import org.springframework.web.method.HandlerMethod;

/** Adds the common write parameters and error responses to the OpenAPI document. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(OpenAPI.class)
@ConditionalOnBooleanProperty(name = "springdoc.api-docs.enabled", matchIfMissing = true)
class OpenApiCustomizers {

    private static final Map<String, String> COMMON_PROBLEMS = Map.of(
            "400", "Malformed request; `errors` identifies the parameter, header or field",
            "401", "No valid bearer token",
            "403", "The token lacks the required scope",
            "404", "Resource not found",
            "503", "The store or a required service is unavailable");

    private static final Map<String, String> WRITE_PROBLEMS = Map.of(
            "409", "Conflict with the current state",
            "412", "The If-Match or If-None-Match precondition failed",
            "413", "The request body exceeds 1 MiB",
            "415", "Unsupported media type",
            "422", "Validation failed (see `errors`), or the Idempotency-Key was used for another request");

    static {
        SpringDocUtils.getConfig().addRequestWrapperToIgnore(WriteRequest.class);
    }

    @Bean
    GlobalOpenApiCustomizer problemSchema() {
        return api -> ModelConverters.getInstance(true)
                .readAll(Problem.class)
                .forEach((name, schema) -> api.getComponents().addSchemas(name, schema));
    }

    @Bean
    GlobalOperationCustomizer failuresAndWriteHeaders() {
        return OpenApiCustomizers::documentOperation;
    }

    /** A parameter can be absent but never null. springdoc also allows null if its field is {@code @Nullable}. */
    @Bean
    ParameterCustomizer nonNullParameters() {
        return (parameter, _) -> {
            if (parameter != null
                    && parameter.getSchema() != null
                    && parameter.getSchema().getTypes() != null) {
                parameter.getSchema().getTypes().remove("null");
            }
            return parameter;
        };
    }

    private static Operation documentOperation(Operation operation, HandlerMethod method) {
        Map<String, String> problems = new LinkedHashMap<>(COMMON_PROBLEMS);
        boolean writes = Arrays.stream(method.getMethodParameters())
                .anyMatch(parameter -> parameter.getParameterType() == WriteRequest.class);
        if (writes) {
            problems.putAll(WRITE_PROBLEMS);
            operation
                    .addParametersItem(new HeaderParameter()
                            .name(HttpHeaders.IF_MATCH)
                            .schema(new StringSchema())
                            .description("Applies the change only if this ETag, including its quotes, is current."))
                    .addParametersItem(new HeaderParameter()
                            .name(HttpHeaders.IF_NONE_MATCH)
                            .schema(new StringSchema())
                            .description("Set to `*` to fail if the resource already exists."))
                    .addParametersItem(new HeaderParameter()
                            .name(WriteRequest.IDEMPOTENCY_KEY_HEADER)
                            .schema(new StringSchema().minLength(1).maxLength(255))
                            .description("Unique key. Repeating a request with the same key has no further effect."))
                    .addParametersItem(new QueryParameter()
                            .name("dryRun")
                            .schema(new BooleanSchema())
                            .description(
                                    "Validates and previews the change without applying it. Defaults to `false`."));
        }
        // A YAML body has the schema of the JSON body, so it is listed only if the method declares it.
        if (operation.getRequestBody() != null && !method.hasMethodAnnotation(RequestBody.class)) {
            operation.getRequestBody().getContent().keySet().removeIf(type -> type.endsWith("yaml"));
        }
        problems.forEach((status, description) ->
                operation.getResponses().computeIfAbsent(status, any -> problemResponse(description)));
        return operation;
    }

    private static ApiResponse problemResponse(String description) {
        Schema<?> problem = new Schema<>().$ref("#/components/schemas/" + Problem.class.getName());
        Content content = new Content().addMediaType(Problem.MEDIA_TYPE, new MediaType().schema(problem));
        return new ApiResponse().description(description).content(content);
    }
}
