package dev.holdfast.gateway;

import dev.holdfast.model.network.Endpoint;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A node that enforces RFC 9112 strictly. It records every request as received, and records invalid input separately.
 */
final class RawNode implements AutoCloseable {

    private static final String TOKEN = "[!#$%&'*+.^_`|~0-9A-Za-z-]+";

    private static final Pattern REQUEST_LINE =
            Pattern.compile(TOKEN + " /[A-Za-z0-9._~!$&'()*+,;=:@/?%\\[\\]-]*?(\\?[!-~&&[^#]]*)? HTTP/1\\.1");

    private static final Pattern HEADER = Pattern.compile(TOKEN + ": ?([^\\s\\x00][^\\r\\n\\x00]*)?");

    private static final Pattern CHUNK_SIZE = Pattern.compile("[0-9a-fA-F]{1,8}");

    /** A received request, with one character per byte. */
    record Request(String head, String body) {

        String line() {
            return head.lines().findFirst().orElseThrow();
        }

        String method() {
            return head.substring(0, head.indexOf(' '));
        }

        List<String> header(String name) {
            return head.lines()
                    .skip(1)
                    .filter(line -> line.regionMatches(true, 0, name + ":", 0, name.length() + 1))
                    .map(line -> line.substring(name.length() + 1).strip())
                    .toList();
        }
    }

    /**
     * A raw response.
     *
     * @param thenClose whether to half-close and then close the connection afterward
     */
    record Response(String text, boolean thenClose) {}

    private final ServerSocket server;
    private final Queue<Request> requests = new ConcurrentLinkedQueue<>();
    private final Queue<String> violations = new ConcurrentLinkedQueue<>();
    private final Queue<Socket> connections = new ConcurrentLinkedQueue<>();
    private volatile Function<Request, Response> behavior = RawNode::ok;

    RawNode() {
        try {
            server = new ServerSocket(0, 1024, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var _ = Thread.ofVirtual().start(this::listen);
    }

    Endpoint address() {
        return new Endpoint("127.0.0.1", server.getLocalPort());
    }

    /** Returns the complete requests in order of arrival. */
    List<Request> requests() {
        return List.copyOf(requests);
    }

    /** Returns descriptions of the input that was not valid HTTP/1.1. */
    List<String> violations() {
        return List.copyOf(violations);
    }

    /** Returns the number of complete requests. */
    int requestCount() {
        return requests.size();
    }

    /** Returns the number of open connections. */
    int connections() {
        return connections.size();
    }

    void reset() {
        requests.clear();
        violations.clear();
        behavior = RawNode::ok;
    }

    void respondWith(Function<Request, Response> responder) {
        behavior = responder;
    }

    void respondWith(String text) {
        behavior = request -> new Response(text, false);
    }

    /** Closes the connection of the next request without a response, and responds normally after that. */
    void closeAtNextRequest() {
        AtomicBoolean closes = new AtomicBoolean(true);
        behavior = request -> closes.getAndSet(false) ? new Response("", true) : ok(request);
    }

    private static Response ok(Request request) {
        String body = request.method().equals("HEAD") ? "" : "ok";
        return new Response("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n" + body, false);
    }

    private void listen() {
        try {
            while (true) {
                Socket connection = server.accept();
                connections.add(connection);
                var _ = Thread.ofVirtual().start(() -> serve(connection));
            }
        } catch (IOException closed) {
            connections.forEach(RawNode::close);
        }
    }

    private void serve(Socket connection) {
        try (connection) {
            InputStream in = new BufferedInputStream(connection.getInputStream());
            Response response = new Response("", false);
            while (!response.thenClose()) {
                Request request = read(in);
                requests.add(request);
                response = behavior.apply(request);
                connection.getOutputStream().write(response.text().getBytes(StandardCharsets.ISO_8859_1));
            }
            connection.shutdownOutput();
            in.skipNBytes(Long.MAX_VALUE);
        } catch (MalformedException e) {
            violations.add(e.getMessage());
        } catch (IOException closed) {
            // The gateway closes the connections of abandoned requests.
        } finally {
            connections.remove(connection);
        }
    }

    private static Request read(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        for (String line = readLine(in); !line.isEmpty(); line = readLine(in)) {
            Pattern pattern = head.isEmpty() ? REQUEST_LINE : HEADER;
            require(pattern.matcher(line).matches(), "invalid line <" + line + "> after\n" + head);
            head.append(line).append("\r\n");
        }
        Request request = new Request(head.toString(), "");
        require(request.header("Host").size() == 1, "expected one Host header in\n" + head);
        List<String> lengths = request.header("Content-Length");
        List<String> codings = request.header("Transfer-Encoding");
        require(lengths.size() + codings.size() <= 1, "expected at most one framing header in\n" + head);
        if (!codings.isEmpty()) {
            require(codings.getFirst().equals("chunked"), "expected chunked encoding in\n" + head);
            return new Request(request.head(), readChunks(in));
        }
        return lengths.isEmpty()
                ? request
                : new Request(request.head(), readBytes(in, Integer.parseInt(lengths.getFirst())));
    }

    private static String readChunks(InputStream in) throws IOException {
        StringBuilder body = new StringBuilder();
        while (true) {
            String size = readLine(in);
            require(CHUNK_SIZE.matcher(size).matches(), "invalid chunk size: " + size);
            int bytes = Integer.parseInt(size, 16);
            if (bytes == 0) {
                for (String trailer = readLine(in); !trailer.isEmpty(); trailer = readLine(in)) {
                    require(HEADER.matcher(trailer).matches(), "invalid trailer: " + trailer);
                }
                return body.toString();
            }
            body.append(readBytes(in, bytes));
            require(readLine(in).isEmpty(), "expected CRLF after a chunk");
        }
    }

    private static String readBytes(InputStream in, int count) throws IOException {
        byte[] bytes = in.readNBytes(count);
        if (bytes.length < count) {
            throw new IOException("the connection was closed");
        }
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static String readLine(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next != '\r'; next = in.read()) {
            if (next < 0) {
                throw new IOException("the connection was closed");
            }
            require(next != '\n', "a bare line feed after " + line);
            line.write(next);
        }
        require(in.read() == '\n', "a bare carriage return after " + line);
        return line.toString(StandardCharsets.ISO_8859_1);
    }

    private static void require(boolean valid, String message) throws MalformedException {
        if (!valid) {
            throw new MalformedException(message);
        }
    }

    private static final class MalformedException extends IOException {

        private static final long serialVersionUID = 1L;

        MalformedException(String message) {
            super(message);
        }
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
