package dev.holdfast.benchmarks.fleet;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A loopback TCP proxy that adds latency without limiting throughput. It starts with no delay. */
final class DelayProxy implements AutoCloseable {

    private static final int MAX_CHUNKS_IN_FLIGHT = 1024;

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private volatile long oneWayNanos;

    /** Bytes to deliver at a {@link System#nanoTime} value. An empty chunk ends the stream. */
    @SuppressWarnings("ArrayRecordComponent") // Chunks are never compared.
    private record Chunk(byte[] bytes, long dueAt) {}

    DelayProxy(int targetPort) throws IOException {
        Thread.startVirtualThread(() -> accept(targetPort));
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Sets the added round-trip time of all connections, including open ones. */
    void setRoundTrip(Duration roundTrip) {
        oneWayNanos = roundTrip.toNanos() / 2;
    }

    private void accept(int targetPort) {
        try {
            while (true) {
                Socket client = listener.accept();
                Socket server = new Socket(listener.getInetAddress(), targetPort);
                forward(client, server);
                forward(server, client);
            }
        } catch (IOException e) {
            if (!listener.isClosed()) {
                System.err.println("the store proxy stopped: " + e);
            }
        }
    }

    private void forward(Socket from, Socket to) throws IOException {
        to.setTcpNoDelay(true);
        BlockingQueue<Chunk> inFlight = new LinkedBlockingQueue<>(MAX_CHUNKS_IN_FLIGHT);
        Thread writer = Thread.startVirtualThread(() -> write(inFlight, to));
        Thread.startVirtualThread(() -> {
            try {
                byte[] buffer = new byte[64 * 1024];
                int length;
                do {
                    length = Math.max(0, from.getInputStream().read(buffer));
                    inFlight.put(new Chunk(Arrays.copyOf(buffer, length), System.nanoTime() + oneWayNanos));
                } while (length > 0);
            } catch (IOException | InterruptedException _) {
                writer.interrupt(); // The writer passes the failure on by closing its socket.
            }
        });
    }

    private static void write(BlockingQueue<Chunk> inFlight, Socket to) {
        try (to) {
            for (Chunk chunk = inFlight.take(); chunk.bytes().length > 0; chunk = inFlight.take()) {
                TimeUnit.NANOSECONDS.sleep(chunk.dueAt() - System.nanoTime());
                to.getOutputStream().write(chunk.bytes());
            }
        } catch (IOException | InterruptedException _) {
            inFlight.clear(); // Closing the socket also ends the opposite direction.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
