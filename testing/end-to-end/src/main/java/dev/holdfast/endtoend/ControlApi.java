package dev.holdfast.endtoend;

import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Client for the control API. Calls it as a user does, through the gateway's API proxy. */
public final class ControlApi {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private static final String SNAPSHOT = "/api/v1/snapshots/control-plane";

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final String baseUrl;
    private final String token;
    private final HttpClient http;

    public ControlApi(String baseUrl, String token) {
        this(baseUrl, token, Http.CLIENT);
    }

    ControlApi(String baseUrl, String token, HttpClient http) {
        this.http = http;
        this.baseUrl = baseUrl;
        this.token = token;
    }

    /** @param authorities PEM certificates */
    static ControlApi overTls(String address, String token, String authorities)
            throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        var pem = new ByteArrayInputStream(authorities.getBytes(StandardCharsets.US_ASCII));
        for (var authority : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
            trusted.setCertificateEntry("ca-" + trusted.size(), authority);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        HttpClient http = HttpClient.newBuilder()
                .connectTimeout(Duration.ofSeconds(5))
                .sslContext(tls)
                .build();
        return new ControlApi("https://" + address, token, http);
    }

    /** Returns the client, which trusts the installation's authority. */
    HttpClient http() {
        return http;
    }

    /** Returns the environment variables that point the {@code holdfast} command at this API. */
    public Map<String, String> commandEnvironment() {
        return Map.of("HOLDFAST_SERVER", baseUrl, "HOLDFAST_TOKEN", token);
    }

    public JsonNode get(String path) throws IOException, InterruptedException {
        return requireSuccess(send("GET", path, Optional.empty()));
    }

    public JsonNode post(String path) throws IOException, InterruptedException {
        return requireSuccess(send("POST", path, Optional.empty()));
    }

    public JsonNode post(String path, String json) throws IOException, InterruptedException {
        return requireSuccess(send("POST", path, Optional.of(json)));
    }

    /** Sends a POST request that takes effect once, however often it is repeated with the same key. */
    public JsonNode post(String path, String json, UUID key) throws IOException, InterruptedException {
        return requireSuccess(send("POST", path, Optional.of(json), key));
    }

    public JsonNode put(String path, String json) throws IOException, InterruptedException {
        return requireSuccess(send("PUT", path, Optional.of(json)));
    }

    /**
     * Sends a PATCH request.
     *
     * @param json a JSON merge patch
     */
    public void patch(String path, String json) throws IOException, InterruptedException {
        requireSuccess(send("PATCH", path, Optional.of(json)));
    }

    public JsonNode delete(String path) throws IOException, InterruptedException {
        return requireSuccess(send("DELETE", path, Optional.empty()));
    }

    /** Deletes a resource even if it is in use. */
    public void deleteConfirmed(String path) throws IOException, InterruptedException {
        delete(path + "?force=true&reason=cleanup&confirm=" + path.substring(path.lastIndexOf('/') + 1));
    }

    /** Waits until the operation has ended, and returns it. */
    public JsonNode awaitEnd(JsonNode operation, Duration timeout) {
        String path = "/api/v1/operations/" + operation.path("id").asString();
        JsonNode ended = await(path + " has ended")
                .atMost(timeout)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(200))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> get(path), current -> current.hasNonNull("endedAt"));
        System.out.println(
                ended.path("type").asString() + ": " + ended.path("outcome").asString(""));
        return ended;
    }

    /** Waits until the operation has ended, asserts that it succeeded, and returns it. */
    public JsonNode awaitSuccess(JsonNode operation, Duration timeout) {
        JsonNode ended = awaitEnd(operation, timeout);
        if (!ended.path("state").asString().equals("SUCCEEDED")) {
            throw new AssertionError("The operation did not succeed: " + ended);
        }
        return ended;
    }

    /** Waits until an operation of this type on the cluster {@code db} satisfies the condition. */
    void awaitOperation(String type, Predicate<JsonNode> condition, Duration timeout) {
        await("an operation of type " + type)
                .atMost(timeout)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> get("/api/v1/operations?cluster=db")
                        .path("items")
                        .valueStream()
                        .filter(operation -> operation.path("type").asString().equals(type))
                        .anyMatch(condition));
    }

    /** Downloads a control-plane snapshot. */
    byte[] exportSnapshot() throws IOException, InterruptedException {
        HttpResponse<byte[]> response = http.send(request(SNAPSHOT).build(), BodyHandlers.ofByteArray());
        if (response.statusCode() != 200) {
            throw new IOException("GET " + SNAPSHOT + " returned " + response.statusCode());
        }
        return response.body();
    }

    JsonNode importSnapshot(byte[] snapshot) throws IOException, InterruptedException {
        HttpRequest request = request(SNAPSHOT)
                .header("Content-Type", "application/gzip")
                .PUT(BodyPublishers.ofByteArray(snapshot))
                .build();
        return requireSuccess(http.send(request, BodyHandlers.ofString()));
    }

    JsonNode nodeStatus(String id) throws IOException, InterruptedException {
        return get("/api/v1/nodes/" + id).required("status");
    }

    /** Returns the gateway's view of the node. */
    JsonNode gatewayNode(String id) throws IOException, InterruptedException {
        return get("/api/v1/gateway/nodes/" + id);
    }

    /** Returns whether the node is in the gateway's routing table and not ejected. */
    public boolean isInRotation(String id) throws IOException, InterruptedException {
        JsonNode node = gatewayNode(id);
        Optional<Instant> ejectedUntil =
                Optional.ofNullable(node.path("ejectedUntil").asString(null)).map(Instant::parse);
        return node.path("takesTraffic").asBoolean()
                && ejectedUntil.filter(Instant.now()::isBefore).isEmpty();
    }

    /** Returns the sorted IDs of the voting observers. */
    public List<String> votingObservers() throws IOException, InterruptedException {
        List<String> voting = new ArrayList<>();
        for (JsonNode observer : get("/api/v1/observers")) {
            if (observer.path("votes").asBoolean()) {
                voting.add(observer.path("id").asString());
            }
        }
        Collections.sort(voting);
        return voting;
    }

    long latestRevision() throws IOException, InterruptedException {
        return get("/api/v1/journal?limit=1")
                .path("items")
                .path(0)
                .path("revision")
                .asLong();
    }

    /** Returns the events after the revision whose type matches the regular expression, oldest first. */
    List<JsonNode> eventsAfter(long revision, String type) throws IOException, InterruptedException {
        List<JsonNode> found = new ArrayList<>();
        get("/api/v1/journal?limit=1000").path("items").forEach(event -> {
            if (event.path("revision").asLong() > revision
                    && event.path("type").asString().matches(type)) {
                found.addFirst(event);
            }
        });
        return found;
    }

    private HttpResponse<String> send(String method, String path, Optional<String> json)
            throws IOException, InterruptedException {
        return send(method, path, json, UUID.randomUUID());
    }

    private HttpResponse<String> send(String method, String path, Optional<String> json, UUID key)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = request(path)
                .header("Accept", "application/json")
                .header("Idempotency-Key", key.toString())
                .method(method, json.map(BodyPublishers::ofString).orElseGet(BodyPublishers::noBody));
        String type = method.equals("PATCH") ? "application/merge-patch+json" : "application/json";
        json.ifPresent(body -> request.header("Content-Type", type));
        return http.send(request.build(), BodyHandlers.ofString());
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(baseUrl + path))
                .timeout(TIMEOUT)
                .header("Authorization", "Bearer " + token);
    }

    private static JsonNode requireSuccess(HttpResponse<String> response) throws IOException {
        if (response.statusCode() / 100 != 2) {
            throw new IOException(response.request().method() + " " + response.uri() + " returned "
                    + response.statusCode() + ": " + response.body());
        }
        return JSON.readTree(response.body().isEmpty() ? "{}" : response.body());
    }
}
