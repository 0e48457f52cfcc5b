package dev.holdfast.quickstart.control;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A client for the part of the public control API that the quickstart needs. It uses the gateway's API proxy, like any
 * other client.
 */
public final class ControlApiClient {

    /** The query that lets a cluster declaration move all nodes, as a start with other ports does. */
    public static final String MOVE_NODES = "?force=true&reason=quickstart+addresses";

    private static final String DIAGNOSIS_PATH = "/api/v1/diagnosis";

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** How long a request is repeated while the services are unavailable or too slow. */
    static final Duration RETRY_PERIOD = Duration.ofSeconds(30);

    private static final Duration RETRY_DELAY = Duration.ofMillis(500);

    private static final Set<Integer> RETRYABLE_STATUSES = Set.of(503, 504);

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final HttpClient client;
    private final URI control;
    private final String token;
    private final Supplier<String> newKey;

    private final LongSupplier nanoClock;

    /** {@code newKey} generates each {@code Idempotency-Key}, and {@code nanoClock} measures the timeouts. */
    public ControlApiClient(
            HttpClient client, URI control, String token, Supplier<String> newKey, LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.client = client;
        this.control = control;
        this.token = token;
        this.newKey = newKey;
    }

    /**
     * Returns the resource, or empty if it does not exist.
     *
     * @throws IOException if the API cannot be reached, or returns a status other than 2xx or 404. A timeout, 503 or
     *     504 is first retried for 30 seconds
     * @throws InterruptedException if interrupted while waiting for a response or a retry
     */
    public Optional<JsonNode> get(String path) throws IOException, InterruptedException {
        HttpResponse<String> response = send(requestBuilder(path).GET().build());
        if (response.statusCode() == 404) {
            return Optional.empty();
        }
        return Optional.of(JSON.readTree(requireSuccess("GET " + path, response).body()));
    }

    /**
     * Polls the resource until it exists and meets the condition, and returns it.
     *
     * @throws IOException on timeout, with the last response, or as soon as {@link #get} fails
     * @throws InterruptedException if interrupted during a request or between two polls
     */
    public JsonNode await(String path, Predicate<JsonNode> condition, Duration timeout)
            throws IOException, InterruptedException {
        Optional<JsonNode> last = poll(path, condition, timeout);
        return last.filter(condition)
                .orElseThrow(() -> new IOException("timed out waiting for " + path + ": "
                        + last.map(JsonNode::toString).orElse("not found")));
    }

    /**
     * Waits until {@code holdfast doctor} would list nothing but notes.
     *
     * @return the risks that remain after the timeout, each as one line; empty if there are none
     * @throws IOException as soon as {@link #get} fails, or if the API has no diagnosis
     * @throws InterruptedException if interrupted during a request or between two polls
     */
    public List<String> awaitNoRisks(Duration timeout) throws IOException, InterruptedException {
        return risksIn(poll(DIAGNOSIS_PATH, diagnosis -> risksIn(diagnosis).isEmpty(), timeout)
                .orElseThrow(() -> new IOException("the API has no " + DIAGNOSIS_PATH)));
    }

    private static List<String> risksIn(JsonNode diagnosis) {
        return diagnosis
                .required("items")
                .valueStream()
                .filter(finding -> !finding.path("severity").asString().equals("NOTE"))
                .map(finding -> "%s %s: %s"
                        .formatted(
                                finding.path("severity").asString(),
                                finding.path("subject").asString(),
                                finding.path("summary").asString()))
                .toList();
    }

    /** Returns the first response that meets the condition, or the last one before the timeout. */
    private Optional<JsonNode> poll(String path, Predicate<JsonNode> condition, Duration timeout)
            throws IOException, InterruptedException {
        long deadline = nanoClock.getAsLong() + timeout.toNanos();
        Optional<JsonNode> last = get(path);
        while (last.filter(condition).isEmpty() && nanoClock.getAsLong() - deadline <= 0) {
            new CountDownLatch(1).await(RETRY_DELAY.toMillis(), TimeUnit.MILLISECONDS);
            last = get(path);
        }
        return last;
    }

    /**
     * Creates or replaces the resource. With {@code version}, succeeds only if that is the current version.
     *
     * @throws IOException if the API cannot be reached or returns a status other than 2xx, such as 412 for another
     *     version. A timeout, 503 or 504 is first retried for 30 seconds, and leaves the outcome unknown
     * @throws InterruptedException if interrupted while waiting for a response or a retry; the change may have been
     *     made
     */
    public void put(String path, JsonNode declaration, Optional<Long> version)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = writeRequest("PUT", path, declaration);
        version.ifPresent(number -> request.header("If-Match", "\"" + number + "\""));
        requireSuccess("PUT " + path, send(request.build()));
    }

    /**
     * Creates the resource unless it exists.
     *
     * @throws IOException if the API is unavailable, or rejects the read or the declaration
     * @throws InterruptedException if interrupted during a request; the resource may have been created
     */
    public void putIfAbsent(String path, JsonNode declaration) throws IOException, InterruptedException {
        if (get(path).isEmpty()) {
            put(path, declaration, Optional.empty());
        }
    }

    /**
     * Creates the resource, or applies {@code update} to its declaration and stores the result if it differs.
     *
     * @throws IOException if the API is unavailable or rejects a request, as it does if the resource was changed
     *     concurrently
     * @throws InterruptedException if interrupted during a request; the change may have been made
     */
    public void putOrUpdate(String path, JsonNode initial, Consumer<ObjectNode> update)
            throws IOException, InterruptedException {
        Optional<JsonNode> existing = get(path);
        if (existing.isEmpty()) {
            put(path, initial, Optional.empty());
            return;
        }
        JsonNode current = existing.get();
        ObjectNode declaration = (ObjectNode) current.required("spec").deepCopy();
        update.accept(declaration);
        if (!declaration.equals(current.required("spec"))) {
            put(
                    path + MOVE_NODES,
                    declaration,
                    Optional.of(current.path("version").asLong()));
        }
    }

    /**
     * Creates a resource or starts an operation, and returns the response.
     *
     * @throws IOException if the API cannot be reached or returns a status other than 2xx. A timeout, 503 or 504 is
     *     first retried for 30 seconds, and leaves the outcome unknown
     * @throws InterruptedException if interrupted while waiting for a response or a retry; the request may have taken
     *     effect
     */
    public JsonNode post(String path, JsonNode document) throws IOException, InterruptedException {
        HttpResponse<String> response =
                send(writeRequest("POST", path, document).build());
        return JSON.readTree(requireSuccess("POST " + path, response).body());
    }

    /** Retries the request with the same idempotency key after a 503 or 504 response, or a timeout. */
    private HttpResponse<String> send(HttpRequest request) throws IOException, InterruptedException {
        long deadline = nanoClock.getAsLong() + RETRY_PERIOD.toNanos();
        while (true) {
            try {
                HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
                if (!RETRYABLE_STATUSES.contains(response.statusCode()) || nanoClock.getAsLong() - deadline > 0) {
                    return response;
                }
            } catch (HttpTimeoutException e) {
                if (nanoClock.getAsLong() - deadline > 0) {
                    throw e;
                }
            }
            new CountDownLatch(1).await(RETRY_DELAY.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private HttpRequest.Builder writeRequest(String method, String path, JsonNode body) {
        return requestBuilder(path)
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", newKey.get())
                .method(method, BodyPublishers.ofString(JSON.writeValueAsString(body)));
    }

    private HttpRequest.Builder requestBuilder(String path) {
        return HttpRequest.newBuilder(control.resolve(path))
                .timeout(TIMEOUT)
                .header("Accept", "application/json")
                .header("Authorization", "Bearer " + token);
    }

    private static HttpResponse<String> requireSuccess(String description, HttpResponse<String> response)
            throws IOException {
        if (response.statusCode() / 100 != 2) {
            throw new IOException(
                    description + " failed with status " + response.statusCode() + ": " + response.body());
        }
        return response;
    }
}
