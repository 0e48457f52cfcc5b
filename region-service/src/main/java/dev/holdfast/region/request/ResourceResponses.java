package dev.holdfast.region.request;

import dev.holdfast.api.VersionTag;
import dev.holdfast.model.id.Revision;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Optional;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;

/** Builds the HTTP responses for declared resources. */
public final class ResourceResponses {

    private ResourceResponses() {}

    /** Returns 201 if the resource is new, and 200 otherwise. */
    public static <T> ResponseEntity<T> createdOrUpdated(Optional<?> before, T view, Revision version) {
        return ResponseEntity.status(before.isEmpty() ? HttpStatus.CREATED : HttpStatus.OK)
                .eTag(VersionTag.of(version))
                .body(view);
    }

    public static ResponseEntity<?> noContent() {
        return ResponseEntity.noContent().build();
    }

    /**
     * Sets the ETag of a GET response to the version of the declaration, for use in {@code If-Match}. Bypasses the ETag
     * handling of Spring: the response also contains health, which changes independently, so it must never be 304 Not
     * Modified.
     */
    public static <T> T withEtag(HttpServletResponse response, Revision version, T view) {
        response.setHeader(HttpHeaders.ETAG, VersionTag.of(version));
        return view;
    }
}
