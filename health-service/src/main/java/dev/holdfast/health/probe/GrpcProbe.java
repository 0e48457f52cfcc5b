package dev.holdfast.health.probe;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.model.check.GrpcCheck;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.platform.tls.ClientBundles;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Map;
import reactor.core.publisher.Mono;
import reactor.netty.http.Http2SslContextSpec;
import reactor.netty.http.HttpProtocol;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.client.HttpClientResponse;

/**
 * Calls {@code grpc.health.v1.Health/Check}. The two messages have one field each, so they are encoded by hand to avoid
 * a second HTTP/2 stack and generated code.
 */
final class GrpcProbe implements ProtocolProbe {

    private static final String PATH = "/grpc.health.v1.Health/Check";

    /** The message prefix consists of a compression flag and the length. */
    private static final int PREFIX_LENGTH = 5;

    /** Protobuf tags of field 1, which is a string in the request and a number in the response. */
    private static final int SERVICE_TAG = 0x0a;

    private static final int STATUS_TAG = 0x08;

    private static final Map<Integer, String> STATUSES =
            Map.of(0, "UNKNOWN", 1, "SERVING", 2, "NOT_SERVING", 3, "SERVICE_UNKNOWN");

    private static final int SERVING = 1;

    private final HttpClient plain;
    private final TlsClients<HttpClient> secure;

    GrpcProbe(HttpClient base, ClientBundles bundles) {
        plain = base.protocol(HttpProtocol.H2C);
        secure = new TlsClients<>(base.protocol(HttpProtocol.H2)::secure, Http2SslContextSpec::forClient, bundles);
    }

    @Override
    public Mono<ProbeOutput> execute(CheckTarget target, ConnectionState state) {
        HealthCheck check = target.check();
        GrpcCheck grpc = check.grpc().orElse(GrpcCheck.DEFAULT);
        HttpClient client = grpc.tls() ? secure.forTarget(target) : plain;
        return client.option(ChannelOption.CONNECT_TIMEOUT_MILLIS, NettyProber.toPositiveMillis(check.timeout()))
                .doOnChannelInit((observer, channel, node) -> {
                    if (channel.parent() == null || channel.pipeline().get(ConnectionState.class) == null) {
                        channel.pipeline().addFirst(state);
                    }
                })
                .headers(headers -> {
                    headers.set("content-type", "application/grpc").set("te", "trailers");
                    check.serverName().ifPresent(name -> headers.set("Host", name));
                })
                .post()
                .uri((grpc.tls() ? "https://" : "http://") + target.checkAddress() + PATH)
                .send(Mono.fromSupplier(() -> Unpooled.wrappedBuffer(encodeRequest(grpc.service()))))
                .response((response, body) -> {
                    ByteArrayOutputStream received = new ByteArrayOutputStream();
                    return body.asByteArray()
                            .doOnNext(received::writeBytes)
                            .takeUntil(any -> received.size() >= PREFIX_LENGTH + 2)
                            .then(Mono.defer(() -> evaluate(response, received.toByteArray())));
                })
                .next();
    }

    private static Mono<ProbeOutput> evaluate(HttpClientResponse response, byte[] received) {
        if (received.length >= PREFIX_LENGTH) {
            // An absent field has its default value, which is UNKNOWN.
            int status = received.length > PREFIX_LENGTH + 1 && received[PREFIX_LENGTH] == STATUS_TAG
                    ? received[PREFIX_LENGTH + 1]
                    : 0;
            String detail = "gRPC health is " + STATUSES.getOrDefault(status, "status " + status);
            return Mono.just(status == SERVING ? ProbeOutput.success(detail) : ProbeOutput.unexpected(detail));
        }
        if (response.responseHeaders().contains("grpc-status")) {
            return Mono.just(errorStatusOutput(response.responseHeaders()));
        }
        return response.trailerHeaders()
                .map(GrpcProbe::errorStatusOutput)
                .defaultIfEmpty(ProbeOutput.unexpected("received status %d without a gRPC response"
                        .formatted(response.status().code())));
    }

    private static ProbeOutput errorStatusOutput(HttpHeaders headers) {
        return ProbeOutput.unexpected("gRPC health check failed with status %s %s"
                .formatted(
                        headers.get("grpc-status", "none"), ProbeOutput.quoteExcerpt(headers.get("grpc-message", ""))));
    }

    private static byte[] encodeRequest(String service) {
        ByteArrayOutputStream message = new ByteArrayOutputStream();
        byte[] name = service.getBytes(UTF_8);
        if (name.length > 0) {
            message.write(SERVICE_TAG);
            // Varint encoding: seven bits per byte, lowest first. The high bit means that more bytes follow.
            for (int remaining = name.length; ; remaining >>>= 7) {
                boolean last = remaining < 0x80;
                message.write(last ? remaining : (remaining & 0x7f) | 0x80);
                if (last) {
                    break;
                }
            }
            message.writeBytes(name);
        }
        return ByteBuffer.allocate(PREFIX_LENGTH + message.size())
                .put((byte) 0)
                .putInt(message.size())
                .put(message.toByteArray())
                .array();
    }
}
