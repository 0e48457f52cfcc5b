package dev.holdfast.health;

import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import dev.holdfast.api.openapi.OpenApiDocument;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.web.servlet.MockMvc;

/** Starts the service without a store, which the document does not need. */
@SpringBootTest(
        properties = {
            "holdfast.health.observer.id=health-1",
            "holdfast.health.observer.location=local/a",
            "spring.datasource.url=jdbc:postgresql://127.0.0.1:1/holdfast",
            "spring.datasource.hikari.connection-timeout=250"
        })
@AutoConfigureMockMvc
@DirtiesContext
@Tag("integration")
class OpenApiTest {

    @Test
    void matchesOpenApiDocument(@Autowired MockMvc mvc) throws Exception {
        OpenApiDocument.assertMatches(
                "health-service",
                mvc.perform(get("/v3/api-docs")).andReturn().getResponse().getContentAsString());
    }
}
