package dev.holdfast.failover.maintenance;

import dev.holdfast.failover.client.HookClientFactory;
import dev.holdfast.failover.client.HookRequest;
import dev.holdfast.failover.maintenance.decision.Action;
import dev.holdfast.failover.maintenance.decision.OperationObservations.RestartResult;
import dev.holdfast.platform.client.CallFailures;
import dev.holdfast.platform.secret.SecretFileException;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.web.WriteRequest;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Set;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.web.client.RestClientException;

/** Calls the hooks that restart nodes. Retries use the same idempotency key. */
public final class RestartHookClient {

    /** Retryable client errors: Request Timeout, Conflict, Too Early and Too Many Requests. */
    private static final Set<Integer> RETRYABLE_STATUSES = Set.of(408, 409, 425, 429);

    private static final Set<Integer> COMPLETED_STATUSES = Set.of(200, 204);

    private static final int IN_PROGRESS_STATUS = 202;

    private final HookClientFactory clients;

    public RestartHookClient(HookClientFactory clients) {
        this.clients = clients;
    }

    /** Calls the hook. Hook failures are returned, not thrown. */
    public RestartResult call(OperationId operation, Action.CallRestartHook action) {
        String url = action.hook().url().replace("{node}", action.node().value());
        Map<String, String> body = Map.of(
                "operation", operation.toString(),
                "cluster", action.cluster().value(),
                "node", action.node().value(),
                "address", action.address().toString());
        try {
            return clients.post(
                            url, action.hook().authorization(), action.hook().timeout())
                    .header(WriteRequest.IDEMPOTENCY_KEY_HEADER, operation + "-" + action.node())
                    .body(body)
                    // Do not close the response automatically, because that would drain its body.
                    .exchangeForRequiredValue((request, response) -> toResult(response), false);
        } catch (RestClientException e) {
            return new RestartResult.Unknown(CallFailures.describe(e));
        } catch (SecretFileException e) {
            return new RestartResult.Unknown(String.valueOf(e.getMessage()));
        } catch (IllegalArgumentException e) {
            return new RestartResult.Rejected("invalid restart hook URL: " + e.getMessage());
        }
    }

    private static RestartResult toResult(ClientHttpResponse response) throws IOException {
        int status = response.getStatusCode().value();
        try (InputStream body = response.getBody()) {
            if (COMPLETED_STATUSES.contains(status)) {
                return new RestartResult.Completed();
            }
            if (status == IN_PROGRESS_STATUS) {
                return new RestartResult.InProgress();
            }
            if (status >= 500 || RETRYABLE_STATUSES.contains(status)) {
                return new RestartResult.Unknown(CallFailures.describe(status, HookRequest.readBodyPrefix(body)));
            }
            return status >= 400
                    ? new RestartResult.Rejected(CallFailures.describe(status, HookRequest.readBodyPrefix(body)))
                    : new RestartResult.Rejected("unexpected status " + status
                            + "; expected 200 or 204 (old process exited) or 202"
                            + " (in progress); redirects are not followed");
        }
    }
}
