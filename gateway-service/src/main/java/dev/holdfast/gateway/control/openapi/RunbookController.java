package dev.holdfast.gateway.control.openapi;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import io.swagger.v3.oas.annotations.Hidden;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;

/** Serves the packaged runbooks, and the pages to which they link, as Markdown. A browser is sent to the console. */
@RestController
@Hidden
public final class RunbookController {

    @GetMapping("/{section:runbooks|getting-started|guides|concepts|reference}/{name:[a-z-]+}.md")
    ResponseEntity<Resource> page(
            @PathVariable String section,
            @PathVariable String name,
            @RequestHeader(name = HttpHeaders.ACCEPT, defaultValue = "") String accept) {
        Resource page = new ClassPathResource(section + "/" + name + ".md", RunbookController.class);
        if (!page.exists()) {
            throw new ProblemException(ProblemCode.NOT_FOUND, "There is no page named " + name + ".");
        }
        if (accept.contains(MediaType.TEXT_HTML_VALUE)) {
            return ResponseEntity.status(HttpStatus.FOUND)
                    .location(URI.create("/#/" + section + "/" + name))
                    .build();
        }
        return ResponseEntity.ok()
                .contentType(new MediaType(MediaType.TEXT_PLAIN, StandardCharsets.UTF_8))
                .body(page);
    }
}
