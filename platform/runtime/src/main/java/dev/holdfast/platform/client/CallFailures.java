package dev.holdfast.platform.client;

import dev.holdfast.api.VisibleText;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.problem.Problem;
import java.util.Optional;
import org.springframework.web.client.RestClientException;
import org.springframework.web.client.RestClientResponseException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Formats failed HTTP calls as human-readable messages. */
public final class CallFailures {

    private static final JsonMapper MAPPER = HoldfastJson.tolerantMapper();

    /** Long enough for a sentence. A stack trace or an HTML page does not belong in the status of an operation. */
    private static final int MAX_LENGTH = 300;

    private CallFailures() {}

    /** Returns one line: the status with the problem detail or the start of the body, or else the root cause. */
    public static String describe(RestClientException failure) {
        return failure instanceof RestClientResponseException response
                ? describe(response.getStatusCode().value(), response.getResponseBodyAsString())
                : truncate(rootMessage(failure));
    }

    /** Returns one line: the status with the problem detail or the start of the body. */
    public static String describe(int status, String body) {
        return truncate(status + " " + detailOrBody(body));
    }

    /** Returns the detail of a problem document, or else the whole body. */
    public static String detailOrBody(String body) {
        try {
            // A null document, or one without a detail, is not a Holdfast problem response either.
            return Optional.ofNullable(MAPPER.readValue(body, Problem.class))
                    .map(Problem::detail)
                    .orElse(body);
        } catch (JacksonException e) {
            // Not a Holdfast problem response (for example, from a hook), so show the body unchanged.
            return body;
        }
    }

    private static String rootMessage(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        String name = root.getClass().getSimpleName();
        return root.getMessage() == null ? name : name + ": " + root.getMessage();
    }

    private static String truncate(String text) {
        String line = text.replaceAll("\\s+", " ").strip();
        String prefix = VisibleText.sanitize(line, MAX_LENGTH);
        return prefix.length() < line.length() ? prefix + "…" : prefix;
    }
}
