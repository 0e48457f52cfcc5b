package dev.holdfast.health.probe;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.model.check.TcpCheck;
import java.util.Optional;
import reactor.core.publisher.Mono;
import reactor.netty.Connection;

/** Connects over TCP or TLS, sends the declared text, and waits for the expected text. */
record TcpProbe(SocketConnector connector) implements ProtocolProbe {

    @Override
    public Mono<ProbeOutput> execute(CheckTarget target, ConnectionState state) {
        Optional<String> expected = target.check().tcp().flatMap(TcpCheck::expect);
        if (expected.isEmpty()) {
            return connector
                    .connect(target, state)
                    .doOnNext(Connection::dispose)
                    .map(connection -> ProbeOutput.success("connected to " + target.checkAddress()));
        }
        byte[] request = target.check().tcp().flatMap(TcpCheck::send).orElse("").getBytes(UTF_8);
        return connector.exchange(
                target,
                state,
                request,
                received -> new String(received, UTF_8).contains(expected.get())
                        ? Optional.of(ProbeOutput.success("received " + ProbeOutput.quoteExcerpt(received)))
                        : Optional.empty());
    }
}
