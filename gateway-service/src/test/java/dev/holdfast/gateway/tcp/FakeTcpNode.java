package dev.holdfast.gateway.tcp;

import dev.holdfast.model.network.Endpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;

/** A fake node on a real socket. It sends its name on each new connection, then runs the configured handler. */
public final class FakeTcpNode implements AutoCloseable {

    /** Handles a connection, which is closed afterward. */
    public interface ConnectionHandler {
        void serve(Socket connection) throws IOException;
    }

    private static final int CHUNK = 64 * 1024;

    private final String name;
    private final int port;
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();
    private final AtomicInteger accepted = new AtomicInteger();
    private final AtomicLong received = new AtomicLong();
    private final AtomicLong sent = new AtomicLong();
    private volatile ConnectionHandler handler = this::echo;
    private volatile ServerSocket server;
    private volatile Thread acceptor = Thread.currentThread();

    public FakeTcpNode(String name) {
        this.name = name;
        this.server = listen(0);
        this.port = server.getLocalPort();
    }

    private ServerSocket listen(int onPort) {
        try {
            ServerSocket socket = new ServerSocket();
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), onPort), 1000);
            acceptor = Thread.ofVirtual().name(name).start(() -> accept(socket));
            return socket;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void accept(ServerSocket socket) {
        while (!socket.isClosed()) {
            try {
                Socket connection = socket.accept();
                accepted.incrementAndGet();
                connections.add(connection);
                Thread.ofVirtual().name(name + "-connection").start(() -> serve(connection));
            } catch (IOException e) {
                // The node was killed, so new connections are refused.
                return;
            }
        }
    }

    private void serve(Socket connection) {
        try (connection) {
            connection.getOutputStream().write((name + "\n").getBytes(StandardCharsets.US_ASCII));
            handler.serve(connection);
        } catch (IOException e) {
            // The peer disconnected. Tests verify this on the client side.
        } finally {
            connections.remove(connection);
        }
    }

    public FakeTcpNode setHandler(ConnectionHandler other) {
        handler = other;
        return this;
    }

    /** Echoes all input until the end of the stream. */
    public void echo(Socket connection) throws IOException {
        byte[] chunk = new byte[CHUNK];
        for (int count = connection.getInputStream().read(chunk);
                count >= 0;
                count = connection.getInputStream().read(chunk)) {
            received.addAndGet(count);
            connection.getOutputStream().write(chunk, 0, count);
        }
    }

    /** Reads and discards all input until the end of the stream. */
    public void consume(Socket connection) throws IOException {
        byte[] chunk = new byte[CHUNK];
        for (int count = connection.getInputStream().read(chunk);
                count >= 0;
                count = connection.getInputStream().read(chunk)) {
            received.addAndGet(count);
        }
    }

    /** Sends the given number of bytes. */
    public void send(Socket connection, long bytes) throws IOException {
        byte[] chunk = new byte[CHUNK];
        for (long remaining = bytes; remaining > 0; remaining -= CHUNK) {
            int count = (int) Math.min(CHUNK, remaining);
            connection.getOutputStream().write(chunk, 0, count);
            sent.addAndGet(count);
        }
    }

    public String name() {
        return name;
    }

    public Endpoint address() {
        return new Endpoint("127.0.0.1", port);
    }

    /** Returns the number of open connections. */
    int open() {
        return connections.size();
    }

    /** Returns the total number of accepted connections. */
    int accepted() {
        return accepted.get();
    }

    long received() {
        return received.get();
    }

    long sent() {
        return sent.get();
    }

    /** Refuses new connections and resets the existing ones. */
    public void kill() {
        try {
            server.close();
            // The socket keeps accepting connections until the thread that waits on it has woken up.
            Awaitility.await().pollInterval(Duration.ofMillis(1)).until(() -> !acceptor.isAlive());
            for (Socket connection : connections) {
                reset(connection);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void reset(Socket connection) throws IOException {
        try (connection) {
            connection.setSoLinger(true, 0);
        } catch (SocketException e) {
            if (!connection.isClosed()) {
                throw e;
            }
        }
    }

    public void restart() {
        server = listen(port);
    }

    @Override
    public void close() {
        kill();
    }
}
