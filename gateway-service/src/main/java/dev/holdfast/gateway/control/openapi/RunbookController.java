package dev.holdfast.gateway.control.openapi;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import io.swagger.v3.oas.annotations.Hidden;
import java.nio.charset.StandardCharsets;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Serves the packaged {@code docs/runbooks}, to which alerts link, as plain text that every browser displays. */
@RestController
@Hidden
public final class RunbookController {

    @GetMapping("/runbooks/{name:[a-z-]+}.md")
    ResponseEntity<Resource> runbook(@PathVariable String name) {
        Resource page = new ClassPathResource("runbooks/" + name + ".md", RunbookController.class);
        if (!page.exists()) {
            throw new ProblemException(ProblemCode.NOT_FOUND, "There is no runbook named " + name + ".");
        }
        return ResponseEntity.ok()
                .contentType(new MediaType(MediaType.TEXT_PLAIN, StandardCharsets.UTF_8))
                .body(page);
    }
}
