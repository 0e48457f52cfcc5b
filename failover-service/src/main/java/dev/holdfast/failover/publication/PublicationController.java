package dev.holdfast.failover.publication;

import dev.holdfast.model.id.ClusterId;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Shows the published endpoints of a cluster. */
@RestController
@RequestMapping(path = "/api/v1/clusters/{id}", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "Failover")
record PublicationController(PublicationQueries queries) {

    @GetMapping("/publication")
    @Operation(
            operationId = "getPublishedEndpoints",
            summary = "Get published endpoints",
            description = "Queries each DNS or Kubernetes target and compares it with the desired endpoints.")
    PublicationView publication(@PathVariable ClusterId id) {
        return queries.status(id);
    }
}
