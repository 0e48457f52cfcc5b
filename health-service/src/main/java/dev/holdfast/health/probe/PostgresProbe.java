package dev.holdfast.health.probe;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import reactor.core.publisher.Mono;

/**
 * Checks that PostgreSQL accepts connections by sending a GSSENCRequest.
 *
 * <p>The server responds with one byte before authentication, regardless of its settings, even during startup or
 * recovery or when it has no free connections. The response requires the postmaster and a forked backend, so a frozen
 * server does not respond. Closing the connection afterward logs nothing. An SSLRequest would log "could not accept SSL
 * connection" for each check of a server with {@code ssl = on}.
 */
record PostgresProbe(SocketConnector connector) implements ProtocolProbe {

    /** The GSSENCRequest code, which takes the place of the protocol version. */
    private static final int GSS_ENCRYPTION_REQUEST = (1234 << 16) | 5680;

    @Override
    public Mono<ProbeOutput> execute(CheckTarget target, ConnectionState state) {
        return connector.exchange(target, state, encodeRequest(), received -> Optional.of(evaluate(received)));
    }

    /** Returns the complete request: its length in bytes, and its code. */
    private static byte[] encodeRequest() {
        return ByteBuffer.allocate(2 * Integer.BYTES)
                .putInt(2 * Integer.BYTES)
                .putInt(GSS_ENCRYPTION_REQUEST)
                .array();
    }

    private static ProbeOutput evaluate(byte[] response) {
        return switch (response[0]) {
            case 'G', 'N' -> ProbeOutput.success("PostgreSQL responded");
            case 'E' ->
                ProbeOutput.unexpected("PostgreSQL returned an error: "
                        + ProbeOutput.quoteExcerpt(Arrays.copyOfRange(response, 1, response.length)));
            default -> ProbeOutput.unexpected("not a PostgreSQL response: " + ProbeOutput.quoteExcerpt(response));
        };
    }
}
