package dev.holdfast.gateway;

import dev.holdfast.model.network.Endpoint;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;

/** A node that writes raw HTTP/2 frames, so that it can send unusual responses. It ignores the content of requests. */
final class RawHttp2Node implements AutoCloseable {

    private static final int PREFACE_BYTES = 24;

    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RESET = 3;
    private static final int SETTINGS = 4;
    private static final int GO_AWAY = 7;

    private static final int ACKNOWLEDGED = 1;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;

    private static final byte REFUSED_STREAM = 7;

    private final ServerSocket server;
    private final AtomicInteger requests = new AtomicInteger();
    private final Queue<Socket> connections = new ConcurrentLinkedQueue<>();
    private volatile IntFunction<byte[]> behavior = RawHttp2Node::ok;

    RawHttp2Node() {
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

    /** Returns the number of complete requests received. */
    int requests() {
        return requests.get();
    }

    /** Returns the number of open connections. */
    int connections() {
        return connections.size();
    }

    /**
     * Sets the node's behavior.
     *
     * @param responder returns the response frames for a stream ID
     */
    void respondWith(IntFunction<byte[]> responder) {
        behavior = responder;
    }

    /** Returns a 200 response without a body. */
    static byte[] ok(int stream) {
        return frame(HEADERS, END_STREAM | END_HEADERS, stream, (byte) 0x88);
    }

    /** Returns a 103 interim response, followed by a 200 response. */
    static byte[] okAfterHints(int stream) {
        byte[] hints = frame(HEADERS, END_HEADERS, stream, (byte) 0x08, (byte) 3, (byte) '1', (byte) '0', (byte) '3');
        byte[] response = ok(stream);
        return ByteBuffer.allocate(hints.length + response.length)
                .put(hints)
                .put(response)
                .array();
    }

    /** Returns a frame that refuses this stream. */
    static byte[] refused(int stream) {
        return frame(RESET, 0, stream, (byte) 0, (byte) 0, (byte) 0, REFUSED_STREAM);
    }

    /** Returns a GOAWAY frame that refuses this stream and all later ones. */
    static byte[] goAway(int stream) {
        int last = stream - 2;
        return frame(GO_AWAY, 0, 0, ByteBuffer.allocate(8).putInt(last).array());
    }

    private static byte[] frame(int type, int flags, int stream, byte... payload) {
        return ByteBuffer.allocate(9 + payload.length)
                .putInt(payload.length << 8 | type)
                .put((byte) flags)
                .putInt(stream)
                .put(payload)
                .array();
    }

    private void listen() {
        try {
            while (true) {
                Socket connection = server.accept();
                connections.add(connection);
                var _ = Thread.ofVirtual().start(() -> serve(connection));
            }
        } catch (IOException closed) {
            connections.forEach(RawHttp2Node::close);
        }
    }

    private void serve(Socket connection) {
        try (connection) {
            DataInputStream in = new DataInputStream(new BufferedInputStream(connection.getInputStream()));
            in.skipNBytes(PREFACE_BYTES);
            connection.getOutputStream().write(frame(SETTINGS, 0, 0));
            while (true) {
                int lengthAndType = in.readInt();
                int flags = in.readUnsignedByte();
                int stream = in.readInt();
                in.skipNBytes(lengthAndType >>> 8);
                connection.getOutputStream().write(reply(lengthAndType & 0xff, flags, stream));
            }
        } catch (IOException closed) {
            // The gateway closes connections that it no longer needs.
        } finally {
            connections.remove(connection);
        }
    }

    private byte[] reply(int type, int flags, int stream) {
        if ((type == HEADERS || type == DATA) && (flags & END_STREAM) != 0) {
            requests.incrementAndGet();
            return behavior.apply(stream);
        }
        boolean settings = type == SETTINGS && (flags & ACKNOWLEDGED) == 0;
        return settings ? frame(SETTINGS, ACKNOWLEDGED, 0) : new byte[0];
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
