package dev.holdfast.gateway;

import dev.holdfast.model.topology.Endpoint;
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
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A node that takes RFC 9112 by the letter. It remembers every request as it came, and apart from them whatever is no
 * request.
 */
final class RawNode implements AutoCloseable {

    private static final String TOKEN = "[!#$%&'*+.^_`|~0-9A-Za-z-]+";

    private static final Pattern REQUEST_LINE =
            Pattern.compile(TOKEN + " /[A-Za-z0-9._~!$&'()*+,;=:@/?%\\[\\]-]*?(\\?[!-~&&[^#]]*)? HTTP/1\\.1");

    private static final Pattern HEADER = Pattern.compile(TOKEN + ": ?([^\\s\\x00][^\\r\\n\\x00]*)?");

    private static final Pattern CHUNK_SIZE = Pattern.compile("[0-9a-fA-F]{1,8}");

    /** One byte for each character. */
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

    /** @param thenClose ends the connection, its sending side first */
    record Answer(String text, boolean thenClose) {}

    private final ServerSocket server;
    private final Queue<Request> requests = new ConcurrentLinkedQueue<>();
    private final Queue<String> faults = new ConcurrentLinkedQueue<>();
    private final Queue<Socket> connections = new ConcurrentLinkedQueue<>();
    private volatile Function<Request, Answer> behaviour = RawNode::ok;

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

    /** Complete ones, in the order in which they came. */
    List<Request> requests() {
        return List.copyOf(requests);
    }

    /** What came and is no HTTP/1.1. */
    List<String> faults() {
        return List.copyOf(faults);
    }

    /** Complete requests. */
    int count() {
        return requests.size();
    }

    /** Those that are open. */
    int connections() {
        return connections.size();
    }

    void forget() {
        requests.clear();
        faults.clear();
        behaviour = RawNode::ok;
    }

    void answer(Function<Request, Answer> answers) {
        behaviour = answers;
    }

    void answer(String text) {
        behaviour = request -> new Answer(text, false);
    }

    private static Answer ok(Request request) {
        String body = request.method().equals("HEAD") ? "" : "ok";
        return new Answer("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n" + body, false);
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
            Answer answer = new Answer("", false);
            while (!answer.thenClose()) {
                Request request = read(in);
                requests.add(request);
                answer = behaviour.apply(request);
                connection.getOutputStream().write(answer.text().getBytes(StandardCharsets.ISO_8859_1));
            }
            connection.shutdownOutput();
            in.skipNBytes(Long.MAX_VALUE);
        } catch (MalformedException e) {
            faults.add(e.getMessage());
        } catch (IOException gone) {
            // The gateway closes connections whose requests were given up.
        } finally {
            connections.remove(connection);
        }
    }

    private static Request read(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        for (String line = line(in); !line.isEmpty(); line = line(in)) {
            Pattern pattern = head.isEmpty() ? REQUEST_LINE : HEADER;
            require(pattern.matcher(line).matches(), "<" + line + "> after\n" + head);
            head.append(line).append("\r\n");
        }
        Request request = new Request(head.toString(), "");
        require(request.header("Host").size() == 1, "one Host in\n" + head);
        List<String> lengths = request.header("Content-Length");
        List<String> codings = request.header("Transfer-Encoding");
        require(lengths.size() + codings.size() <= 1, "one length in\n" + head);
        if (!codings.isEmpty()) {
            require(codings.getFirst().equals("chunked"), "chunked in\n" + head);
            return new Request(request.head(), chunks(in));
        }
        return lengths.isEmpty()
                ? request
                : new Request(request.head(), bytes(in, Integer.parseInt(lengths.getFirst())));
    }

    private static String chunks(InputStream in) throws IOException {
        StringBuilder body = new StringBuilder();
        while (true) {
            String size = line(in);
            require(CHUNK_SIZE.matcher(size).matches(), "a chunk's size, not " + size);
            int bytes = Integer.parseInt(size, 16);
            if (bytes == 0) {
                for (String trailer = line(in); !trailer.isEmpty(); trailer = line(in)) {
                    require(HEADER.matcher(trailer).matches(), "a trailer, not " + trailer);
                }
                return body.toString();
            }
            body.append(bytes(in, bytes));
            require(line(in).isEmpty(), "a chunk's end");
        }
    }

    private static String bytes(InputStream in, int count) throws IOException {
        byte[] bytes = in.readNBytes(count);
        if (bytes.length < count) {
            throw new IOException("the connection was closed");
        }
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static String line(InputStream in) throws IOException {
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

    private static void require(boolean fine, String wanted) throws MalformedException {
        if (!fine) {
            throw new MalformedException(wanted);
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
