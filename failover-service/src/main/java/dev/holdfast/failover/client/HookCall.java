package dev.holdfast.failover.client;

import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.client.CallFailures;
import dev.holdfast.platform.write.Idempotency;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.web.client.RestClientException;

/**
 * One POST of a document to somebody's hook.
 *
 * @param key the same for each repetition, and for nothing else
 * @param authorization the value of the header, a secret
 */
public record HookCall(String url, Optional<String> authorization, String key, Map<String, ?> document) {

    /** Client errors that may pass: time-out, too early, too many requests. A conflict is a refusal. */
    private static final Set<Integer> PASSING = Set.of(408, 425, 429);

    /** More than is ever shown; the rest of a body, which may be long or never end, is not read. */
    private static final int MAX_BODY = 4 * 1024;

    public HookCall {
        document = Map.copyOf(document);
    }

    /**
     * What came of a call.
     *
     * @param status of the answer; 0 when there was none
     * @param passing it may go better the next time
     * @param detail for people: the status and the beginning of the body, or what broke
     */
    public record Answer(int status, boolean passing, String detail) {

        /** Answered with 2xx. */
        public boolean succeeded() {
            return status >= 200 && status < 300;
        }
    }

    /** Makes the call. Never throws for what the hook does. */
    public Answer make(WebCalls calls, Duration timeout) {
        try {
            return calls.within(timeout)
                    .post()
                    .uri(URI.create(url))
                    .header(WriteRequest.IDEMPOTENCY_KEY_HEADER, key)
                    .headers(headers ->
                            authorization.ifPresent(secret -> headers.set(HttpHeaders.AUTHORIZATION, secret)))
                    .contentType(MediaType.APPLICATION_JSON)
                    .body(document)
                    // Closing the response would read its body to the end first.
                    .exchangeForRequiredValue((request, response) -> answer(response), false);
        } catch (RestClientException e) {
            return new Answer(0, true, CallFailures.told(e));
        } catch (IllegalArgumentException e) {
            return new Answer(0, false, "the URL can't be used: " + e.getMessage());
        }
    }

    private static Answer answer(ClientHttpResponse response) throws IOException {
        int status = response.getStatusCode().value();
        try (InputStream body = response.getBody()) {
            return new Answer(
                    status, status >= 500 || PASSING.contains(status), CallFailures.told(status, beginning(body)));
        }
    }

    static String beginning(InputStream body) {
        try {
            return new String(body.readNBytes(MAX_BODY), StandardCharsets.UTF_8);
        } catch (IOException e) {
            // The status alone decides.
            return "";
        }
    }

    /** Leaves the secret out. */
    @Override
    public String toString() {
        return "HookCall[url=" + url + ", key=" + key + "]";
    }
}
