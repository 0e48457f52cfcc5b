package dev.holdfast.gateway.control.openapi;

import dev.holdfast.api.json.HoldfastJson;
import io.swagger.v3.oas.annotations.Hidden;
import java.io.IOException;
import java.io.InputStream;
import org.springframework.core.io.ClassPathResource;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Serves the packaged {@code docs/openapi.yaml} as JSON. The file is converted once, on the first request. */
@RestController
@Hidden
public final class OpenApiController {

    private final Mono<byte[]> document = Mono.fromCallable(OpenApiController::load)
            .subscribeOn(Schedulers.boundedElastic())
            .cache();

    @GetMapping(path = "/v3/api-docs", produces = MediaType.APPLICATION_JSON_VALUE)
    Mono<byte[]> document() {
        return document;
    }

    private static byte[] load() throws IOException {
        try (InputStream yaml = new ClassPathResource("openapi.yaml", OpenApiController.class).getInputStream()) {
            return HoldfastJson.jsonMapper()
                    .writeValueAsBytes(HoldfastJson.yamlMapper().readTree(yaml));
        }
    }
}
