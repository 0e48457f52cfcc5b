package dev.holdfast.agent.artifact;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdfast.model.deployment.Artifact;
import dev.holdfast.model.secret.SecretUrl;
import dev.holdfast.platform.authentication.TokenDirectory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** An HTTP server that serves artifacts to agents under test, and can simulate faults. */
public final class FileServer implements AutoCloseable {

    private final HttpServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final AtomicInteger requests = new AtomicInteger();
    private final CountDownLatch closed = new CountDownLatch(1);

    public FileServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.start();
    }

    /** Handles one request. */
    public interface Handler {
        void handle(HttpExchange exchange) throws IOException, InterruptedException;
    }

    /** Serves the text, and returns an artifact with its URL and digest. */
    public Artifact serve(String path, String content) {
        byte[] bytes = content.getBytes(StandardCharsets.UTF_8);
        return serveWith(path, content, exchange -> {
            exchange.sendResponseHeaders(200, bytes.length);
            exchange.getResponseBody().write(bytes);
        });
    }

    /** Registers the handler. The returned artifact has the digest of {@code content}, regardless of the response. */
    public Artifact serveWith(String path, String content, Handler handler) {
        server.createContext(path, exchange -> {
            requests.incrementAndGet();
            try (exchange) {
                handler.handle(exchange);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        return new Artifact(
                SecretUrl.parse("http://127.0.0.1:" + server.getAddress().getPort() + path),
                TokenDirectory.sha256(content));
    }

    /** Accepts the request and never responds. */
    public Artifact serveNoResponse(String path) {
        return serveWith(path, "silence", _ -> closed.await());
    }

    /** Sends the headers and one byte of the body, and then stalls. */
    public Artifact servePartialBody(String path, long contentLength) {
        return serveWith(path, "a beginning", exchange -> {
            exchange.sendResponseHeaders(200, contentLength);
            exchange.getResponseBody().write('a');
            exchange.getResponseBody().flush();
            closed.await();
        });
    }

    public int requests() {
        return requests.get();
    }

    @Override
    public void close() {
        closed.countDown();
        server.stop(0);
        threads.close();
    }
}
