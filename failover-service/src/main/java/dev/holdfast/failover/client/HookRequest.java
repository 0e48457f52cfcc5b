package dev.holdfast.failover.client;

import dev.holdfast.model.secret.Secret;
import dev.holdfast.platform.client.CallFailures;
import dev.holdfast.platform.secret.SecretFileException;
import dev.holdfast.platform.web.WriteRequest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.web.client.RestClientException;

/**
 * A POST request with a JSON body to an external hook.
 *
 * @param idempotencyKey the idempotency key, which is unique to this request and the same for each retry
 * @param authorization the value of the Authorization header, which is a secret
 */
public record HookRequest(String url, Optional<Secret> authorization, String idempotencyKey, Map<String, ?> document) {

    /** Retryable client errors: Request Timeout, Too Early and Too Many Requests. Conflict is a rejection. */
    private static final Set<Integer> RETRYABLE_STATUSES = Set.of(408, 425, 429);

    /** More than is ever displayed. The rest of the body, which may be unbounded, is not read. */
    private static final int MAX_BODY_BYTES = 4 * 1024;

    public HookRequest {
        document = Map.copyOf(document);
    }

    /**
     * The result of a request.
     *
     * @param status the response status; 0 if there was no response
     * @param retryable whether a retry may succeed
     * @param detail the status and the start of the body, or the error message
     */
    public record Result(int status, boolean retryable, String detail) {

        /** Returns whether the status is 2xx. */
        public boolean succeeded() {
            return status >= 200 && status < 300;
        }
    }

    /** Sends the request. Hook failures are returned, not thrown. */
    public Result send(HookClientFactory clients, Duration timeout) {
        try {
            return clients.post(url, authorization, timeout)
                    .header(WriteRequest.IDEMPOTENCY_KEY_HEADER, idempotencyKey)
                    .body(document)
                    // Do not close the response automatically, because that would drain its body.
                    .exchangeForRequiredValue((request, response) -> toResult(response), false);
        } catch (RestClientException e) {
            return new Result(0, true, CallFailures.describe(e));
        } catch (SecretFileException e) {
            return new Result(0, true, String.valueOf(e.getMessage()));
        } catch (IllegalArgumentException e) {
            return new Result(0, false, "invalid URL: " + e.getMessage());
        }
    }

    private static Result toResult(ClientHttpResponse response) throws IOException {
        int status = response.getStatusCode().value();
        try (InputStream body = response.getBody()) {
            return new Result(
                    status,
                    status >= 500 || RETRYABLE_STATUSES.contains(status),
                    CallFailures.describe(status, readBodyPrefix(body)));
        }
    }

    public static String readBodyPrefix(InputStream body) {
        try {
            return new String(body.readNBytes(MAX_BODY_BYTES), StandardCharsets.UTF_8);
        } catch (IOException e) {
            // The status alone determines the result.
            return "";
        }
    }
}
