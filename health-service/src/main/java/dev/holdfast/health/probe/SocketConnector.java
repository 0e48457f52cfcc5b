package dev.holdfast.health.probe;

import static java.util.Objects.requireNonNull;

import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.platform.tls.ClientBundles;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.util.NetUtil;
import java.io.ByteArrayOutputStream;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.netty.Connection;
import reactor.netty.resources.LoopResources;
import reactor.netty.tcp.TcpClient;
import reactor.netty.tcp.TcpClientConfig;
import reactor.netty.tcp.TcpSslContextSpec;
import reactor.netty.transport.AddressUtils;
import reactor.netty.transport.TransportConnector;

/** Opens connections for request-response checks, with or without TLS. */
final class SocketConnector {

    /** The native transport reports local port exhaustion, which is not the node's fault, as a refused connection. */
    static final boolean NATIVE = false;

    /** Maximum number of bytes to read while waiting for the expected response. */
    private static final int MAX_RESPONSE_BYTES = 64 * 1024;

    private final TcpClient plain;
    private final TlsClients<TcpClient> secure;

    SocketConnector(LoopResources loops, ClientBundles bundles) {
        this(
                loops,
                bundles,
                TcpClient.newConnection().resolver(names -> names.cacheMaxTimeToLive(Endpoint.MAX_DNS_TTL)));
    }

    /** @param client supplies the name resolver */
    SocketConnector(LoopResources loops, ClientBundles bundles, TcpClient client) {
        plain = client.runOn(loops, NATIVE);

        secure = new TlsClients<>(
                plain.runOn(sharedLoops(loops), NATIVE)::secure, TcpSslContextSpec::forClient, bundles);
    }

    /**
     * Returns the same event loops in round-robin order, to spread expensive handshakes. Otherwise, a connection stays
     * on the thread that opens it.
     */
    static LoopResources sharedLoops(LoopResources loops) {
        return useNative -> loops.onServer(useNative);
    }

    Mono<? extends Connection> connect(CheckTarget target, ConnectionState state) {
        return clientFor(target)
                .host(target.checkAddress().host())
                .port(target.checkAddress().port())
                .doOnChannelInit((observer, channel, node) -> channel.pipeline().addFirst(state))
                .connect();
    }

    /**
     * Opens a raw channel for custom handlers, which is much faster than {@link #connect}. The channel is emitted on
     * its own thread before anything is read, and can be written to immediately. The caller must close it.
     */
    Mono<Channel> openChannel(CheckTarget target, ConnectionState state) {
        TcpClientConfig client = clientFor(target).configuration();
        InetSocketAddress node = AddressUtils.createUnresolved(
                target.checkAddress().host(), target.checkAddress().port());
        ChannelInitializer<Channel> initializer = new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                if (client.isSecure()) {
                    requireNonNull(client.sslProvider()).addSslHandler(channel, node, false);
                }
                channel.pipeline().addFirst(state);
            }
        };
        // Reactor Netty disables auto-read and has no option to change that.
        return TransportConnector.connect(client, node, requireNonNull(client.resolver()), initializer)
                .doOnNext(channel -> channel.config().setAutoRead(true));
    }

    /**
     * Emits whether the node's host name still resolves to the address of {@code connection}. Emits true if the lookup
     * fails, because gateways then keep using that address too. Lookups are cached for the record's TTL.
     */
    Mono<Boolean> isAddressCurrent(CheckTarget target, Channel connection) {
        String host = target.checkAddress().host();
        if (NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host)) {
            return Mono.just(true);
        }
        InetSocketAddress name =
                InetSocketAddress.createUnresolved(host, target.checkAddress().port());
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

    private TcpClient clientFor(CheckTarget target) {
        HealthCheck check = target.check();
        return (check.usesTls() ? secure.forTarget(target) : plain)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, NettyProber.toPositiveMillis(check.timeout()));
    }

    /**
     * Connects, sends {@code request}, and reads until {@code evaluator} returns a result.
     *
     * @param evaluator receives all data read so far, which is at least one byte
     */
    Mono<ProbeOutput> exchange(
            CheckTarget target,
            ConnectionState state,
            byte[] request,
            Function<byte[], Optional<ProbeOutput>> evaluator) {
        return openChannel(target, state)
                .flatMap(channel -> Mono.create(sink -> {
                    sink.onDispose(() -> {
                        var _ = channel.close();
                    });
                    channel.pipeline().addLast(new ResponseReader(state, evaluator, sink));
                    if (request.length > 0) {
                        channel.writeAndFlush(Unpooled.wrappedBuffer(request))
                                .addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
                    }
                }));
    }

    /** Completes {@code sink} with the first result. Later events are ignored, because the channel is closing. */
    private static final class ResponseReader extends SimpleChannelInboundHandler<ByteBuf> {

        private final ByteArrayOutputStream received = new ByteArrayOutputStream();
        private final ConnectionState state;
        private final Function<byte[], Optional<ProbeOutput>> evaluator;
        private final MonoSink<ProbeOutput> sink;
        private boolean completed;

        ResponseReader(
                ConnectionState state, Function<byte[], Optional<ProbeOutput>> evaluator, MonoSink<ProbeOutput> sink) {
            this.state = state;
            this.evaluator = evaluator;
            this.sink = sink;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf data) {
            if (!completed && data.isReadable()) {
                received.writeBytes(ByteBufUtil.getBytes(data));
                evaluate(received, state, evaluator).ifPresent(this::complete);
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            if (!completed) {
                complete(closedEarlyOutput(received));
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
            if (!completed) {
                completed = true;
                sink.error(failure);
            }
        }

        private void complete(ProbeOutput output) {
            completed = true;
            sink.success(output);
        }
    }

    private static Optional<ProbeOutput> evaluate(
            ByteArrayOutputStream received, ConnectionState state, Function<byte[], Optional<ProbeOutput>> evaluator) {
        byte[] soFar = received.toByteArray();
        Optional<ProbeOutput> output = evaluator.apply(soFar);
        if (output.isEmpty()) {
            state.setPartialResponse(ProbeOutput.quoteExcerpt(soFar));
        }
        return output.isEmpty() && soFar.length > MAX_RESPONSE_BYTES
                ? Optional.of(ProbeOutput.unexpected(
                        "expected response not found within the size limit: " + ProbeOutput.quoteExcerpt(soFar)))
                : output;
    }

    private static ProbeOutput closedEarlyOutput(ByteArrayOutputStream received) {
        return ProbeOutput.unexpected(
                received.size() == 0
                        ? "connection accepted and then closed without a response"
                        : "received %s, and then the connection was closed"
                                .formatted(ProbeOutput.quoteExcerpt(received.toByteArray())));
    }
}
