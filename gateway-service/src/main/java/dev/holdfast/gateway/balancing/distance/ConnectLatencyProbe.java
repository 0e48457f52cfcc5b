package dev.holdfast.gateway.balancing.distance;

import dev.holdfast.model.network.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures the TCP connect time, which is one round trip regardless of the application load on the node. */
public final class ConnectLatencyProbe implements Function<Endpoint, Optional<Duration>> {

    private static final Logger log = LoggerFactory.getLogger(ConnectLatencyProbe.class);

    /** Above any round trip on Earth, and below the 1 s retransmission timeout, which would look like latency. */
    private static final Duration TIMEOUT = Duration.ofMillis(900);

    private final LongSupplier nanoClock;

    public ConnectLatencyProbe(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    @Override
    public Optional<Duration> apply(Endpoint node) {
        try (Socket socket = new Socket()) {
            // Resolve the name first, so that DNS time is not measured.
            InetSocketAddress address = new InetSocketAddress(InetAddress.getAllByName(node.host())[0], node.port());
            long startedAt = nanoClock.getAsLong();
            socket.connect(address, Math.toIntExact(TIMEOUT.toMillis()));
            return Optional.of(Duration.ofNanos(nanoClock.getAsLong() - startedAt));
        } catch (IOException e) {
            log.debug("Cannot connect to {}", node, e);
            return Optional.empty();
        }
    }
}
