package dev.holdfast.gateway.control.openapi;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.platform.authentication.OidcSettings;
import io.swagger.v3.oas.annotations.Hidden;
import java.io.IOException;
import java.io.InputStream;
import org.springframework.core.io.ClassPathResource;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import tools.jackson.databind.JsonNode;

/** Serves the packaged {@code docs/openapi.yaml} as JSON. The file is converted once, on the first request. */
@RestController
@Hidden
public final class OpenApiController {

    private final Mono<byte[]> document;

    OpenApiController(OidcSettings oidc) {
        this.document = Mono.fromCallable(() -> load(oidc))
                .subscribeOn(Schedulers.boundedElastic())
                .cache();
    }

    @GetMapping(path = "/v3/api-docs", produces = MediaType.APPLICATION_JSON_VALUE)
    Mono<byte[]> document() {
        return document;
    }

    private static byte[] load(OidcSettings oidc) throws IOException {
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
            return HoldfastJson.jsonMapper().writeValueAsBytes(root);
        }
    }
}
