package dev.holdfast.gateway.control.openapi;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.platform.authentication.OidcSettings;
import io.swagger.v3.oas.annotations.Hidden;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.Callable;
import org.springframework.core.io.ClassPathResource;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import tools.jackson.databind.JsonNode;

/** Serves the packaged {@code docs/openapi.yaml} as JSON. Each variant is converted once, on its first request. */
@RestController
@Hidden
public final class OpenApiController {

    private final Mono<byte[]> document;
    private final Mono<byte[]> swaggerUiDocument;

    OpenApiController(OidcSettings oidc) {
        this.document = serializeOnce(() -> load(oidc));
        this.swaggerUiDocument = serializeOnce(() -> GettingStarted.addTo(load(oidc)));
    }

    @GetMapping(path = "/v3/api-docs", produces = MediaType.APPLICATION_JSON_VALUE)
    Mono<byte[]> document() {
        return document;
    }

    @GetMapping(path = "/v3/api-docs/swagger-ui", produces = MediaType.APPLICATION_JSON_VALUE)
    Mono<byte[]> swaggerUiDocument() {
        return swaggerUiDocument;
    }

    private static Mono<byte[]> serializeOnce(Callable<JsonNode> document) {
        return Mono.fromCallable(() -> HoldfastJson.jsonMapper().writeValueAsBytes(document.call()))
                .subscribeOn(Schedulers.boundedElastic())
                .cache();
    }

    private static JsonNode load(OidcSettings oidc) throws IOException {
        try (InputStream yaml = new ClassPathResource("openapi.yaml", OpenApiController.class).getInputStream()) {
            JsonNode root = HoldfastJson.yamlMapper().readTree(yaml);
            if (oidc.issuer().isPresent() && oidc.clientId().isPresent()) {
                root.withObject("/components/securitySchemes/oidc")
                        .put("type", "openIdConnect")
                        .put(
                                "openIdConnectUrl",
                                oidc.issuer().get().toString().replaceFirst("/$", "")
                                        + "/.well-known/openid-configuration");
                root.withArray("/security").addObject().putArray("oidc");
            }
            return root;
        }
    }
}
