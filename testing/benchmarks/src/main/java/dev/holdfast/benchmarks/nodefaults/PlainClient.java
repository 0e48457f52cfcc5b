package dev.holdfast.benchmarks.nodefaults;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * An HTTP/1.1 client that never repeats a request. The JDK's client does, and needs more CPU time for a request than the
 * proxies under test. Thread-safe.
 */
final class PlainClient implements AutoCloseable {

    /** Shorter than the time after which a proxy closes an idle connection. */
    private static final Duration MAX_IDLE = Duration.ofSeconds(10);

    private record Connection(Socket socket, BufferedReader in, long usedAt) {}

    private final URI url;
    private final int timeoutMillis;
    private final Deque<Connection> idle = new ConcurrentLinkedDeque<>();

    PlainClient(URI url, Duration timeout) {
        this.url = url;
        this.timeoutMillis = Math.toIntExact(timeout.toMillis());
    }

    /** Requests a path below the URL, and returns the status, or 0 if there is no complete response in time. */
    int send(boolean post, String path) {
        String request = (post ? "POST " : "GET ") + url.getPath() + path + " HTTP/1.1\r\nHost: " + url.getAuthority()
                + (post ? "\r\nContent-Length: 5\r\n\r\norder" : "\r\n\r\n");
        try {
            Connection connection = acquire();
            boolean reusable = false;
            try {
                connection.socket().getOutputStream().write(request.getBytes(ISO_8859_1));
                HttpMessage response = HttpMessage.read(connection.in());
                reusable = response.keepAlive();
                return Integer.parseInt(response.secondWord());
            } finally {
                if (reusable) {
                    idle.push(new Connection(connection.socket(), connection.in(), System.nanoTime()));
                } else {
                    connection.socket().close();
                }
            }
        } catch (IOException _) {
            return 0;
        }
    }

    private Connection acquire() throws IOException {
        for (Connection pooled = idle.poll(); pooled != null; pooled = idle.poll()) {
            if (System.nanoTime() - pooled.usedAt() < MAX_IDLE.toNanos()) {
                return pooled;
            }
            pooled.socket().close();
        }
        Socket socket = new Socket();
        socket.connect(new InetSocketAddress(url.getHost(), url.getPort()), timeoutMillis);
        socket.setSoTimeout(timeoutMillis);
        socket.setTcpNoDelay(true);
        return new Connection(
                socket, new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1)), 0);
    }

    @Override
    public void close() throws IOException {
        for (Connection connection : idle) {
            connection.socket().close();
        }
    }
}
