package dev.holdfast.model.traffic;

import static java.util.Objects.requireNonNullElse;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Size;

/**
 * A response that the gateway sends without a node.
 *
 * @param status HTTP status. Defaults to 503.
 * @param contentType media type of the body. Defaults to {@code text/html;charset=UTF-8}.
 * @param body text that is sent in UTF-8. Defaults to none.
 */
public record FixedResponse(
        @Min(200) @Max(599) Integer status,
        @Size(max = 255) String contentType,
        @Size(max = 65_536) String body) {

    public FixedResponse {
        status = requireNonNullElse(status, 503);
        contentType = requireNonNullElse(contentType, "text/html;charset=UTF-8");
        body = requireNonNullElse(body, "");
    }
}
