package dev.holdfast.gateway;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** A socket client that can send arbitrary bytes, including invalid HTTP. */
public final class RawClient implements AutoCloseable {

    private static final int TIMEOUT_MILLIS = 10_000;

    private final Socket socket;

    public RawClient(TestGateway gateway) {
        this(gateway, "127.0.0.1");
    }

    /**
     * Connects to the gateway.
     *
     * @param from the local address, which can be any in 127.0.0.0/8
     */
    RawClient(TestGateway gateway, String from) {
        this(gateway.process().dataPort(), from);
    }

    RawClient(int port, String from) {
        try {
            socket = new Socket(InetAddress.getLoopbackAddress(), port, InetAddress.ofLiteral(from), 0);
            socket.setSoTimeout(TIMEOUT_MILLIS);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Terminates each line with CRLF. */
    static String lines(String... lines) {
        return String.join("\r\n", lines) + "\r\n";
    }

    /** Sends the text, one byte per character. */
    public RawClient send(String text) {
        try {
            socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads up to and including the first empty line. */
    String readHead() {
        return readUntil("\r\n\r\n");
    }

    /** Reads up to and including the delimiter. */
    String readUntil(String end) {
        try {
            StringBuilder received = new StringBuilder();
            while (received.lastIndexOf(end) < 0) {
                int next = socket.getInputStream().read();
                if (next < 0) {
                    throw new IOException("the connection was closed after: " + received);
                }
                received.append((char) next);
            }
            return received.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Half-closes the connection. */
    void shutdownOutput() {
        try {
            socket.shutdownOutput();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends the text, and reads until the peer closes the connection. Fails if a read times out first. */
    String exchange(String text, Duration timeout) {
        StringBuilder response = new StringBuilder();
        try {
            socket.setSoTimeout((int) timeout.toMillis());
            send(text);
            byte[] part = new byte[8192];
            InputStream in = socket.getInputStream();
            for (int bytes = in.read(part); bytes >= 0; bytes = in.read(part)) {
                response.append(new String(part, 0, bytes, StandardCharsets.ISO_8859_1));
            }
        } catch (SocketTimeoutException hanging) {
            throw new UncheckedIOException(
                    "The connection stayed open after request <" + text + "> and response <" + response + ">", hanging);
        } catch (IOException | UncheckedIOException reset) {
            // If the gateway closes the connection with unread input, the client sees a reset.
        }
        return response.toString();
    }

    /** Reads until the peer closes the connection. */
    public String readAll() {
        try {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
