package dev.holdfast.gateway.tcp;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import org.awaitility.Awaitility;

/** A test client for a TCP listener. Connecting and reading time out after ten seconds. */
public final class TcpClient implements AutoCloseable {

    private static final int TIMEOUT_MILLIS = 10_000;

    private final Socket socket;

    /** Connects as soon as the port is open. */
    public TcpClient(int port) {
        socket = Awaitility.await()
                .atMost(Duration.ofMillis(TIMEOUT_MILLIS))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .ignoreExceptions()
                .until(() -> new Socket(InetAddress.getLoopbackAddress(), port), Objects::nonNull);
        try {
            socket.setSoTimeout(TIMEOUT_MILLIS);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    int localPort() {
        return socket.getLocalPort();
    }

    public TcpClient send(String text) {
        return send(text.getBytes(StandardCharsets.US_ASCII));
    }

    TcpClient send(byte[] data) {
        try {
            socket.getOutputStream().write(data);
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads up to the next newline. */
    public String readLine() {
        StringBuilder line = new StringBuilder();
        for (int next = read(); next != '\n'; next = read()) {
            if (next < 0) {
                throw new IllegalStateException("closed after \"" + line + '"');
            }
            line.append((char) next);
        }
        return line.toString();
    }

    private int read() {
        try {
            return socket.getInputStream().read();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    byte[] read(int count) {
        try {
            return socket.getInputStream().readNBytes(count);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads until the peer closes the connection, and returns the number of bytes. */
    long drain() {
        try {
            byte[] chunk = new byte[64 * 1024];
            long total = 0;
            for (int count = socket.getInputStream().read(chunk);
                    count >= 0;
                    count = socket.getInputStream().read(chunk)) {
                total += count;
            }
            return total;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for a normal close or a reset. Fails if data arrives or the wait times out. */
    public void expectClosed() {
        try {
            int next = socket.getInputStream().read();
            if (next >= 0) {
                throw new IllegalStateException("expected the connection to be closed, but read byte " + next);
            }
        } catch (SocketTimeoutException e) {
            throw new UncheckedIOException("timed out waiting for the connection to be closed", e);
        } catch (IOException e) {
            // The connection was reset.
        }
    }

    TcpClient shutdownOutput() {
        try {
            socket.shutdownOutput();
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void reset() {
        try {
            socket.setSoLinger(true, 0);
            socket.close();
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
