package dev.holdfast.agent.postgres.process;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.model.network.Endpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * Checks that the postmaster accepts new connections, by sending a GSSENCRequest. A query on an open connection cannot
 * show this, because backends keep running when the postmaster hangs.
 */
final class PostmasterProbe {

    /** The server responds to this request before authentication. */
    private static final byte[] GSSENC_REQUEST = {0, 0, 0, 8, 0x04, (byte) 0xD2, 0x16, 0x30};

    /** Each ping makes the server fork, which takes milliseconds if it has a lot of memory. */
    private static final Duration CACHE_TTL = Duration.ofSeconds(1);

    private final Endpoint address;
    private final LongSupplier nanoClock;
    private volatile OptionalLong lastSuccessAt = OptionalLong.empty();

    PostmasterProbe(Endpoint address, LongSupplier nanoClock) {
        this.address = address;
        this.nanoClock = nanoClock;
    }

    /** Like {@link #ping}, but reuses a success from the last second. */
    void pingCached(Duration timeout) throws PostgresException {
        OptionalLong last = lastSuccessAt;
        if (last.isEmpty() || nanoClock.getAsLong() - last.getAsLong() > CACHE_TTL.toNanos()) {
            ping(timeout);
        }
    }

    /** Throws unless the server responds on a new connection. Connecting and reading each get the timeout. */
    void ping(Duration timeout) throws PostgresException {
        lastSuccessAt = OptionalLong.empty();
        int millis = Math.toIntExact(timeout.toMillis());
        long startedAt = nanoClock.getAsLong();
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address.host(), address.port()), millis);
            socket.setSoTimeout(millis);
            socket.getOutputStream().write(GSSENC_REQUEST);
            if (socket.getInputStream().read() < 0) {
                throw new PostgresException("PostgreSQL at " + address + " closes new connections without a response");
            }
        } catch (IOException e) {
            throw new PostgresException(
                    "PostgreSQL at " + address + " does not accept new connections: " + e.getMessage(), e);
        }
        lastSuccessAt = OptionalLong.of(startedAt);
    }
}
