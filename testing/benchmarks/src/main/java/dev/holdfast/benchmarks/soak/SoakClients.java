package dev.holdfast.benchmarks.soak;

import java.io.IOException;
import java.io.InputStream;
import java.net.CookieManager;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * Clients that do what the load generator does not, each a few times per second: they use HTTP/2, WebSocket and TCP,
 * and disconnect abruptly.
 */
final class SoakClients implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The time allowed for connections to close gracefully. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private static final int REQUESTS_PER_SESSION = 8;

    private static final int INCOMPLETE_BODY_LENGTH = 100_000;

    private final URI gateway;
    private final int listener;
    private final Map<Scenario, LongAdder> sessions = new ConcurrentHashMap<>();
    private final Map<Scenario, LongAdder> failures = new ConcurrentHashMap<>();
    private final List<Thread> threads = new ArrayList<>();

    /** What one client does repeatedly. */
    private enum Scenario {
        /** Sends concurrent requests on one connection, using the sticky cookie. */
        HTTP_2(Duration.ofMillis(500)),
        WEB_SOCKET(Duration.ofMillis(250)),
        /** Disconnects without a close frame while the WebSocket is open. */
        ABORTED_WEB_SOCKET(Duration.ofMillis(500)),
        TCP(Duration.ofMillis(100)),
        ABORTED_TCP(Duration.ofMillis(250)),
        /** Disconnects while receiving the response. */
        ABORTED_RESPONSE(Duration.ofMillis(100)),
        /** Disconnects before the response starts. */
        ABORTED_REQUEST(Duration.ofMillis(100)),
        /** Disconnects while sending the request body. */
        ABORTED_BODY(Duration.ofMillis(100));

        private final Duration interval;

        Scenario(Duration interval) {
            this.interval = interval;
        }
    }

    /**
     * Creates the clients.
     *
     * @param listener the port of the gateway's TCP listener, which has an echo server behind it
     */
    SoakClients(String gateway, int listener) {
        this.gateway = URI.create(gateway);
        this.listener = listener;
    }

    void start() {
        for (Scenario scenario : Scenario.values()) {
            threads.add(Thread.ofVirtual().name(scenario.name()).start(() -> runRepeatedly(scenario)));
        }
    }

    private void runRepeatedly(Scenario scenario) {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                count(sessions, scenario);
                try {
                    runOnce(scenario);
                } catch (IOException | CompletionException e) {
                    count(failures, scenario);
                }
                TimeUnit.NANOSECONDS.sleep(scenario.interval.toNanos());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void count(Map<Scenario, LongAdder> counts, Scenario scenario) {
        counts.computeIfAbsent(scenario, absent -> new LongAdder()).increment();
    }

    private void runOnce(Scenario scenario) throws IOException, InterruptedException {
        switch (scenario) {
            case HTTP_2 -> withClient(this::runHttp2Session);
            case WEB_SOCKET -> withClient(client -> runWebSocketSession(client, true));
            case ABORTED_WEB_SOCKET -> withClient(client -> runWebSocketSession(client, false));
            case TCP -> echo(true);
            case ABORTED_TCP -> echo(false);
            case ABORTED_RESPONSE -> sendAndAbort("GET /shop/large HTTP/1.1\r\nHost: soak\r\n\r\n", true);
            case ABORTED_REQUEST -> sendAndAbort("GET /pages/slow HTTP/1.1\r\nHost: soak\r\n\r\n", false);
            case ABORTED_BODY ->
                sendAndAbort(
                        "POST /shop/order HTTP/1.1\r\nHost: soak\r\nContent-Length: " + INCOMPLETE_BODY_LENGTH
                                + "\r\n\r\nbegun",
                        false);
        }
    }

    private interface Session {
        void run(HttpClient client) throws IOException, InterruptedException;
    }

    /** Runs the session with its own connections and cookies. */
    private static void withClient(Session session) throws IOException, InterruptedException {
        HttpClient client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_2)
                .cookieHandler(new CookieManager())
                .connectTimeout(TIMEOUT)
                .build();
        try {
            session.run(client);
        } finally {
            client.shutdown();
            if (!client.awaitTermination(CLOSE_TIMEOUT)) {
                client.shutdownNow();
            }
        }
    }

    private void runHttp2Session(HttpClient client) throws IOException, InterruptedException {
        // The first request must complete before others can share its connection.
        requireOk(client.send(get("/shop/first"), HttpResponse.BodyHandlers.discarding()));
        List<CompletableFuture<HttpResponse<Void>>> responses = new ArrayList<>();
        for (int request = 0; request < REQUESTS_PER_SESSION; request++) {
            String path = request % 2 == 0 ? "/shop/large" : "/streams/" + request;
            responses.add(client.sendAsync(get(path), HttpResponse.BodyHandlers.discarding())
                    .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
        }
        for (CompletableFuture<HttpResponse<Void>> response : responses) {
            requireOk(response.join());
        }
    }

    private HttpRequest get(String path) {
        return HttpRequest.newBuilder(gateway.resolve(path)).timeout(TIMEOUT).build();
    }

    private static void requireOk(HttpResponse<?> response) throws IOException {
        if (response.statusCode() != 200) {
            throw new IOException(response.uri() + " returned status " + response.statusCode());
        }
    }

    private void runWebSocketSession(HttpClient client, boolean closeGracefully) {
        CompletableFuture<String> received = new CompletableFuture<>();
        WebSocket socket = client.newWebSocketBuilder()
                .buildAsync(URI.create("ws://" + gateway.getAuthority() + "/shop/socket"), new Listener(received))
                .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        socket.sendText("hello", true).join();
        received.orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).join();
        if (closeGracefully) {
            socket.sendClose(WebSocket.NORMAL_CLOSURE, "").join();
        } else {
            socket.abort();
        }
    }

    private record Listener(CompletableFuture<String> received) implements WebSocket.Listener {

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
            received.complete(text.toString());
            socket.request(1);
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public void onError(WebSocket socket, Throwable error) {
            received.completeExceptionally(error);
        }
    }

    private void echo(boolean closeGracefully) throws IOException {
        try (Socket socket = connect(listener)) {
            byte[] payload = "payload to be echoed".getBytes(StandardCharsets.US_ASCII);
            socket.getOutputStream().write(payload);
            if (socket.getInputStream().readNBytes(payload.length).length < payload.length) {
                throw new IOException("the listener has closed the connection");
            }
            if (!closeGracefully) {
                reset(socket);
            }
        }
    }

    /**
     * Sends the request and resets the connection.
     *
     * @param awaitResponse whether to wait for the first byte of the response
     */
    private void sendAndAbort(String request, boolean awaitResponse) throws IOException, InterruptedException {
        try (Socket socket = connect(gateway.getPort())) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            InputStream response = socket.getInputStream();
            if (awaitResponse && response.read() < 0) {
                throw new IOException("the gateway has closed the connection");
            }
            TimeUnit.MILLISECONDS.sleep(20);
            reset(socket);
        }
    }

    private static Socket connect(int port) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        return socket;
    }

    /** Makes closing the socket send a TCP reset, as a process exit would. */
    private static void reset(Socket socket) throws IOException {
        socket.setSoLinger(true, 0);
    }

    /** Returns the number of sessions and failures per scenario as text. */
    String summary() {
        Map<Scenario, String> counts = new EnumMap<>(Scenario.class);
        sessions.forEach((scenario, count) ->
                counts.put(scenario, count + " (" + failures.getOrDefault(scenario, new LongAdder()) + " failed)"));
        return counts.toString();
    }

    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
    }
}
