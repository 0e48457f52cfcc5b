package dev.holdfast.cli.api;

import dev.holdfast.cli.output.Json;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Renders error responses, which are problem documents (RFC 9457) unless a proxy produced them. */
final class Problems {

    private Problems() {}

    /** Returns the cause on the first line, followed by one line for each invalid field and one for the codes. */
    static String render(int status, String body) {
        JsonNode problem = parse(body);
        String title = Json.text(problem, "title");
        if (title.isEmpty()) {
            return "the server responded with HTTP " + status
                    + " and no problem document; check that the URL is the control port of a gateway";
        }
        String detail = Json.text(problem, "detail");
        List<String> errors =
                problem.path("errors").valueStream().map(Problems::renderField).toList();
        StringJoiner lines = new StringJoiner("\n  ");
        // With errors, the detail only repeats or counts them.
        lines.add(detail.isEmpty() || !errors.isEmpty() ? title : detail);
        errors.forEach(lines::add);
        if (status == HttpURLConnection.HTTP_UNAUTHORIZED) {
            lines.add(
                    "The server did not accept the token; check --token-file, HOLDFAST_TOKEN and HOLDFAST_TOKEN_FILE.");
        }
        StringJoiner codes = new StringJoiner(", ", "(", ")").add("HTTP " + status);
        Stream.of("code", "rejection")
                .map(field -> Json.text(problem, field))
                .filter(code -> !code.isEmpty())
                .forEach(codes::add);
        if (problem.hasNonNull("traceId")) {
            codes.add("trace " + Json.text(problem, "traceId"));
        }
        return lines.add(codes.toString()).toString();
    }

    static String code(String body) {
        return Json.text(parse(body), "code");
    }

    private static String renderField(JsonNode error) {
        String field = Json.text(error, "field");
        return (field.isEmpty() ? "" : field + ": ") + Json.text(error, "message");
    }

    private static JsonNode parse(String body) {
        try {
            return Json.parse(body);
        } catch (JacksonException e) {
            return Json.object(); // An HTML error page, for example.
        }
    }
}
