package dev.holdfast.platform.store;

import java.time.Instant;

/**
 * The stored response to a request with an idempotency key.
 *
 * @param service the service that owns the key; each service has its own key space
 * @param key the client's key, prefixed with the client's name
 * @param requestDigest the digest of method, path and body, which a replay must match
 * @param headers the response headers to replay, as JSON
 * @param body the response body as JSON; may be empty
 */
public record IdempotencyRecord(
        String service, String key, String requestDigest, int status, String headers, String body, Instant at) {}
