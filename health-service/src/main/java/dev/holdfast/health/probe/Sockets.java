package dev.holdfast.health.probe;

import static java.util.Objects.requireNonNull;

import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.topology.HealthCheck;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.util.NetUtil;
import java.io.ByteArrayOutputStream;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import reactor.core.publisher.Mono;
import reactor.netty.Connection;
import reactor.netty.resources.LoopResources;
import reactor.netty.tcp.TcpClient;
import reactor.netty.tcp.TcpClientConfig;
import reactor.netty.tcp.TcpSslContextSpec;
import reactor.netty.transport.AddressUtils;
import reactor.netty.transport.TransportConnector;

/** Connections for protocols in which one thing is sent and the answer is looked at, with or without TLS. */
final class Sockets {

    /** The native transport reports a want of local ports, which is no node's fault, as it does a refusal. */
    static final boolean NATIVE = false;

    /** Of an answer that doesn't say what is expected of it, no more is read. */
    private static final int ANSWER_LIMIT = 64 * 1024;

    private final TcpClient plain;
    private final TlsClients<TcpClient> secure;

    Sockets(LoopResources loops) {
        this(loops, TcpClient.newConnection().resolver(names -> names.cacheMaxTimeToLive(Endpoint.MAX_DNS_TTL)));
    }

    /** @param client supplies the name resolver */
    Sockets(LoopResources loops, TcpClient client) {
        plain = client.runOn(loops, NATIVE);

        secure = new TlsClients<>(plain.runOn(shared(loops), NATIVE)::secure, TcpSslContextSpec::forClient);
    }

    /** The same threads, in turn: for handshakes, which take their time. Otherwise a connection belongs to the thread that opens it. */
    static LoopResources shared(LoopResources loops) {
        return useNative -> loops.onServer(useNative);
    }

    Mono<? extends Connection> connect(CheckTarget target, Line line) {
        return client(target)
                .host(target.where().host())
                .port(target.where().port())
                .doOnChannelInit((observer, channel, node) -> channel.pipeline().addFirst(line))
                .connect();
    }

    /**
     * Connects for handlers of one's own, in a fraction of the time that {@link #connect} takes. The channel is handed over on its
     * own thread before anything is read from it, and may be written to at once. Whoever asked closes it.
     */
    Mono<Channel> open(CheckTarget target, Line line) {
        TcpClientConfig client = client(target).configuration();
        InetSocketAddress node = AddressUtils.createUnresolved(
                target.where().host(), target.where().port());
        ChannelInitializer<Channel> beginning = new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                if (client.isSecure()) {
                    requireNonNull(client.sslProvider()).addSslHandler(channel, node, false);
                }
                channel.pipeline().addFirst(line);
            }
        };
        // Reactor Netty has channels read on demand, and takes no option that says otherwise.
        return TransportConnector.connect(client, node, requireNonNull(client.resolver()), beginning)
                .doOnNext(channel -> channel.config().setAutoRead(true));
    }

    /**
     * Emits whether the node's host name still resolves to the address of {@code connection}. Emits true if the lookup fails,
     * because gateways then keep using that address too. Lookups are cached for the record's TTL.
     */
    Mono<Boolean> isCurrent(CheckTarget target, Channel connection) {
        String host = target.where().host();
        if (NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host)) {
            return Mono.just(true);
        }
        InetSocketAddress name =
                InetSocketAddress.createUnresolved(host, target.where().port());
        return Mono.<Boolean>create(sink -> requireNonNull(plain.configuration().resolver())
                        .getResolver(connection.eventLoop())
                        .resolveAll(name)
                        .addListener(lookup -> sink.success(!(lookup.getNow() instanceof List<?> addresses)
                                || addresses.contains(connection.remoteAddress()))))
                .timeout(target.check().timeout().dividedBy(4), Mono.just(true))
                .doOnCancel(() -> {
                    var _ = connection.close();
                });
    }

    private TcpClient client(CheckTarget target) {
        HealthCheck check = target.check();
        return (check.usesTls() ? secure.of(target) : plain)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, NettyProber.millis(check.timeout()));
    }

    /**
     * Connects, says {@code first}, and listens until {@code judge} can tell.
     *
     * @param judge is given everything that has come so far, at least one byte
     */
    Mono<Seen> talk(CheckTarget target, Line line, byte[] first, Function<byte[], Optional<Seen>> judge) {
        return connect(target, line).flatMap(connection -> {
            ByteArrayOutputStream said = new ByteArrayOutputStream();
            Mono<Void> sent = first.length == 0
                    ? Mono.empty()
                    : connection.outbound().sendByteArray(Mono.just(first)).then();
            return sent.then(connection
                            .inbound()
                            .receive()
                            .asByteArray()
                            .filter(bytes -> bytes.length > 0)
                            .concatMapIterable(bytes -> {
                                said.writeBytes(bytes);
                                return judged(said, line, judge).stream().toList();
                            })
                            .next())
                    .switchIfEmpty(Mono.fromSupplier(() -> closed(said)))
                    .doFinally(any -> connection.dispose());
        });
    }

    private static Optional<Seen> judged(
            ByteArrayOutputStream said, Line line, Function<byte[], Optional<Seen>> judge) {
        byte[] soFar = said.toByteArray();
        Optional<Seen> seen = judge.apply(soFar);
        if (seen.isEmpty()) {
            line.hears(Seen.quoted(soFar));
        }
        return seen.isEmpty() && soFar.length > ANSWER_LIMIT
                ? Optional.of(Seen.unexpected("answered at length, but not as expected: " + Seen.quoted(soFar)))
                : seen;
    }

    private static Seen closed(ByteArrayOutputStream said) {
        return Seen.unexpected(
                said.size() == 0
                        ? "accepted, and then closed the connection without an answer"
                        : "answered %s, and then closed the connection".formatted(Seen.quoted(said.toByteArray())));
    }
}
