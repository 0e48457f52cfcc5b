package dev.holdfast.health.notification;

import dev.holdfast.api.JournalEventView;
import dev.holdfast.health.notification.NotificationSettings.Webhook;
import dev.holdfast.model.journal.JournalEvent;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import tools.jackson.databind.json.JsonMapper;

/** Makes a single attempt to deliver an event to a webhook. */
final class WebhookSender {

    /** Contains {@code sha256=} and the hex-encoded HMAC-SHA256 of the body, keyed with the webhook's secret. */
    static final String SIGNATURE_HEADER = "X-Holdfast-Signature";

    /** Contains the event's revision, which is the same in every attempt, so receivers can drop duplicates. */
    static final String REVISION_HEADER = "X-Holdfast-Revision";

    private static final String HMAC = "HmacSHA256";

    private final HttpClient http;
    private final JsonMapper json;
    private final Duration timeout;

    WebhookSender(HttpClient http, JsonMapper json, Duration timeout) {
        this.http = http;
        this.json = json;
        this.timeout = timeout;
    }

    /**
     * Returns empty if the receiver accepted the event, or the reason for the failure. Only the response status counts,
     * and it must arrive within the timeout. The body is not read.
     */
    Optional<String> send(Webhook webhook, JournalEvent event) throws InterruptedException {
        byte[] content = json.writeValueAsBytes(JournalEventView.of(event));
        HttpRequest.Builder request = HttpRequest.newBuilder(webhook.url())
                .timeout(timeout)
                .header("Content-Type", "application/json")
                .header(REVISION_HEADER, event.revision().toString())
                .POST(HttpRequest.BodyPublishers.ofByteArray(content));
        webhook.secret().ifPresent(secret -> request.header(SIGNATURE_HEADER, "sha256=" + sign(secret, content)));
        webhook.credentials().ifPresent(user -> request.header("Authorization", "Basic " + base64(user)));
        try {
            HttpResponse<InputStream> response = http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
            // The request timeout covers only the headers, so reading an endless body would block forever.
            response.body().close();
            int status = response.statusCode();
            return status / 100 == 2 ? Optional.empty() : Optional.of("the receiver returned status " + status);
        } catch (IOException e) {
            return Optional.of(e.toString());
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
