package dev.holdfast.cli.api;

import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocketFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Calls the REST API. Thread-safe. Every method throws {@link CommandException} for an error response or a failed
 * connection.
 *
 * <p>Uses {@link HttpURLConnection}, because {@code java.net.http} initializes TLS and starts threads even for plain
 * HTTP.
 */
public final class ApiClient {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    /** Longer than the gateway's request timeout (30 s) and the heartbeat interval of event streams (15 s). */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(45);

    private static final int MAX_PAGE_SIZE = 1_000;

    private static final String JSON = "application/json";

    private static final String UNKNOWN_OUTCOME =
            "\n  The change may have been applied. Check `holdfast events` before you repeat it.";

    private final ControlEndpoint endpoint;
    private final Supplier<String> token;
    private final Optional<SSLSocketFactory> sockets;
    private final Supplier<String> newIdempotencyKey;

    /**
     * @param token returns the token for the next request, which a login renews
     * @param sockets verifies an HTTPS server; empty for the JDK's certificate authorities
     */
    public ApiClient(
            ControlEndpoint endpoint,
            Supplier<String> token,
            Optional<SSLSocketFactory> sockets,
            Supplier<String> newIdempotencyKey) {
        this.endpoint = endpoint;
        this.token = token;
        this.sockets = sockets;
        this.newIdempotencyKey = newIdempotencyKey;
    }

    public JsonNode get(ApiPath path) {
        return parse(getText(path, JSON));
    }

    /** Returns the resource, or empty if the response is 404. */
    public Optional<JsonNode> find(ApiPath path) {
        try {
            return Optional.of(get(path));
        } catch (CommandException e) {
            if (e.exitCode() == ExitCode.NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    public String getText(ApiPath path, String mediaType) {
        try {
            return read(receive(open("GET", path, mediaType), ""));
        } catch (IOException e) {
            throw connectionFailure(e, "");
        }
    }

    /** Returns the first {@code limit} items of a paginated list. */
    public List<JsonNode> list(ApiPath path, int limit) {
        List<JsonNode> items = new ArrayList<>();
        String cursor = null;
        do {
            JsonNode page = get(path.with("limit", Math.min(MAX_PAGE_SIZE, limit - items.size()))
                    .with("after", cursor));
            page.path("items").forEach(items::add);
            cursor = page.hasNonNull("next") ? Json.text(page, "next") : null;
        } while (cursor != null && items.size() < limit);
        return items;
    }

    public JsonNode post(ApiPath path, JsonNode body, boolean dryRun) {
        return write("POST", path, Optional.of(body), Optional.empty(), dryRun);
    }

    /** @param version the version that the resource must have; empty to replace any version */
    public JsonNode put(ApiPath path, JsonNode body, Optional<Long> version, boolean dryRun) {
        return write("PUT", path, Optional.of(body), version, dryRun);
    }

    public JsonNode delete(ApiPath path, boolean dryRun) {
        return write("DELETE", path, Optional.empty(), Optional.empty(), dryRun);
    }

    /** Reads server-sent events until the server ends the stream or {@code consumer} returns false. */
    public void stream(ApiPath path, Predicate<ServerSentEvent> consumer) {
        try (BufferedReader lines = new BufferedReader(
                new InputStreamReader(receive(open("GET", path, "text/event-stream"), ""), StandardCharsets.UTF_8))) {
            Optional<ServerSentEvent> event = ServerSentEvent.read(lines);
            while (event.isPresent() && consumer.test(event.get())) {
                event = ServerSentEvent.read(lines);
            }
        } catch (IOException e) {
            throw connectionFailure(e, "");
        }
    }

    private JsonNode write(
            String method, ApiPath path, Optional<JsonNode> body, Optional<Long> version, boolean dryRun) {
        String unknownOutcome = dryRun ? "" : UNKNOWN_OUTCOME;
        try {
            HttpURLConnection connection = open(method, path.withFlag("dryRun", dryRun), JSON);
            // HttpURLConnection repeats a request, even a POST, if the connection closes before the response.
            connection.setRequestProperty("Idempotency-Key", newIdempotencyKey.get());
            version.ifPresent(expected -> connection.setRequestProperty("If-Match", "\"" + expected + "\""));
            if (body.isPresent()) {
                connection.setRequestProperty("Content-Type", JSON);
                connection.setDoOutput(true);
            }
            connect(connection);
            if (body.isPresent()) {
                try (OutputStream request = connection.getOutputStream()) {
                    request.write(Json.compact(body.get()).getBytes(StandardCharsets.UTF_8));
                }
            }
            return parse(read(receive(connection, unknownOutcome)));
        } catch (IOException e) {
            throw connectionFailure(e, unknownOutcome);
        }
    }

    /** A failure here is known to have changed nothing. */
    private void connect(HttpURLConnection connection) {
        try {
            connection.connect();
        } catch (IOException e) {
            throw connectionFailure(e, "");
        }
    }

    private HttpURLConnection open(String method, ApiPath path, String mediaType) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(endpoint.server() + path).toURL().openConnection();
        sockets.ifPresent(factory -> ((HttpsURLConnection) connection).setSSLSocketFactory(factory));
        connection.setRequestMethod(method);
        connection.setConnectTimeout((int) CONNECT_TIMEOUT.toMillis());
        connection.setReadTimeout((int) READ_TIMEOUT.toMillis());
        connection.setInstanceFollowRedirects(false); // The token is only for this server.
        connection.setRequestProperty("Authorization", "Bearer " + token.get());
        connection.setRequestProperty("Accept", mediaType + ", application/problem+json");
        return connection;
    }

    /** @param serverErrorNote appended to the message for a 5xx response */
    private static InputStream receive(HttpURLConnection connection, String serverErrorNote) throws IOException {
        int status = connection.getResponseCode();
        if (status >= 200 && status < 300) {
            return connection.getInputStream();
        }
        InputStream body = connection.getErrorStream();
        String problem = body == null ? "" : read(body);
        String message = Problems.render(status, problem) + (status >= 500 ? serverErrorNote : "");
        throw new CommandException(ExitCode.ofStatus(status), message, status, Problems.code(problem));
    }

    private static String read(InputStream body) throws IOException {
        try (body) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private JsonNode parse(String body) {
        try {
            return Json.parse(body);
        } catch (JacksonException e) {
            throw new CommandException(
                    ExitCode.UNAVAILABLE,
                    "the response of " + endpoint + " is not JSON; check that the URL is the control port of a gateway",
                    e);
        }
    }

    private CommandException connectionFailure(IOException cause, String note) {
        if (cause instanceof SSLHandshakeException && cause.getCause() instanceof CertificateException) {
            return new CommandException(
                    ExitCode.UNAVAILABLE,
                    "cannot verify the certificate of " + endpoint + ": " + cause.getMessage()
                            + "\n  Name its certificate authority with --ca-cert, and use a host name that it contains.",
                    cause);
        }
        String reason = cause instanceof UnknownHostException
                ? "unknown host"
                : Objects.requireNonNullElse(cause.getMessage(), cause.toString());
        return new CommandException(ExitCode.UNAVAILABLE, "no response from " + endpoint + ": " + reason + note, cause);
    }
}
