package dev.holdfast.health.notification;

import dev.holdfast.api.JournalEventView;
import dev.holdfast.health.notification.NotificationSettings.Webhook;
import dev.holdfast.model.journal.JournalEvent;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Makes single attempts to deliver events and alerts. A {@code user:password@} part of a URL is sent as basic
 * authentication. The public methods throw {@link IOException} unless the response status is 2xx. Thread-safe.
 */
public final class WebhookSender {

    /** Contains {@code sha256=} and the hex-encoded HMAC-SHA256 of the body, keyed with the webhook's secret. */
    static final String SIGNATURE_HEADER = "X-Holdfast-Signature";

    /** Contains the event's revision, which is the same in every attempt, so receivers can drop duplicates. */
    static final String REVISION_HEADER = "X-Holdfast-Revision";

    private static final long MAX_RESPONSE_BYTES = 16 << 20;
    private static final String HMAC = "HmacSHA256";

    private final HttpClient http;
    private final JsonMapper json;
    private final Duration timeout;

    public WebhookSender(HttpClient http, JsonMapper json, Duration timeout) {
        this.http = http;
        this.json = json;
        this.timeout = timeout;
    }

    /**
     * Returns empty if the receiver accepted the event, or the reason for the failure. Only the response status counts,
     * and it must arrive within the timeout. The body is not read.
     */
    Optional<String> send(Webhook webhook, JournalEvent event) throws InterruptedException {
        try {
            execute(newPost(webhook.url(), webhook.secret(), JournalEventView.of(event))
                    .header(REVISION_HEADER, event.revision().toString()));
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Posts {@code body} as JSON, signed if there is a secret. The response body is not read.
     *
     * @throws IOException if the receiver cannot be reached, does not respond within the timeout, or returns a status
     *     other than 2xx. It may have processed the request nevertheless
     * @throws InterruptedException if interrupted while waiting for the response; the request may have been delivered
     */
    public void post(URI url, Optional<String> secret, Object body) throws IOException, InterruptedException {
        execute(newPost(url, secret, body));
    }

    /**
     * Sends a {@code DELETE} request. The response body is not read.
     *
     * @throws IOException if the receiver cannot be reached, does not respond within the timeout, or returns a status
     *     other than 2xx. It may have processed the request nevertheless
     * @throws InterruptedException if interrupted while waiting for the response; the request may have been delivered
     */
    public void delete(URI url) throws IOException, InterruptedException {
        execute(newRequest(url).DELETE());
    }

    /**
     * Returns a JSON response of up to 16 MiB, all of which must arrive within the timeout.
     *
     * @throws IOException if the receiver cannot be reached, the status is not 2xx, or the body is late, too large or
     *     not JSON
     * @throws InterruptedException if interrupted while waiting for the response, which cancels the request
     */
    public JsonNode get(URI url) throws IOException, InterruptedException {
        CompletableFuture<HttpResponse<byte[]>> call = http.sendAsync(
                newRequest(url).build(),
                HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofByteArray(), MAX_RESPONSE_BYTES));
        try {
            HttpResponse<byte[]> response = call.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            requireSuccess(response);
            return json.readTree(response.body());
        } catch (ExecutionException | TimeoutException | JacksonException e) {
            throw new IOException(e.toString(), e);
        } finally {
            call.cancel(true);
        }
    }

    private HttpRequest.Builder newPost(URI url, Optional<String> secret, Object body) {
        byte[] content = json.writeValueAsBytes(body);
        HttpRequest.Builder request = newRequest(url)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofByteArray(content));
        secret.ifPresent(key -> request.header(SIGNATURE_HEADER, "sha256=" + sign(key, content)));
        return request;
    }

    private HttpRequest.Builder newRequest(URI url) {
        HttpRequest.Builder request = HttpRequest.newBuilder(url).timeout(timeout);
        Optional.ofNullable(url.getUserInfo())
                .ifPresent(user -> request.header("Authorization", "Basic " + base64(user)));
        return request;
    }

    private void execute(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<InputStream> response;
        try {
            response = http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
            // The request timeout covers only the headers, so reading an endless body would block forever.
            response.body().close();
        } catch (ConnectException e) {
            // Its message is null.
            throw new IOException("cannot connect; check the host and port of the URL, and that the receiver runs", e);
        } catch (IOException e) {
            throw new IOException(e.toString(), e);
        }
        requireSuccess(response);
    }

    private static void requireSuccess(HttpResponse<?> response) throws IOException {
        if (response.statusCode() / 100 != 2) {
            throw new IOException("the receiver returned status " + response.statusCode());
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    static String sign(String secret, byte[] body) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), HMAC));
            return HexFormat.of().formatHex(mac.doFinal(body));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HMAC-SHA256 is not available", e);
        }
    }
}
