package dev.holdfast.gateway.forwarding.mirror;

import dev.holdfast.model.id.ClusterId;
import java.net.InetSocketAddress;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import reactor.core.publisher.Flux;

/** A copy of a client's request that can outlive the original. */
final class MirrorRequest extends ServerHttpRequestDecorator {

    private final byte[] body;

    MirrorRequest(ServerHttpRequest original, ClusterId source, byte[] body) {
        super(withMirrorHeaders(original, source, body.length));
        this.body = body;
    }

    private static ServerHttpRequest withMirrorHeaders(ServerHttpRequest original, ClusterId source, int length) {
        ServerHttpRequest.Builder copy = original.mutate().headers(headers -> {
            headers.set(MirrorStage.HEADER, source.value());
            headers.remove(HttpHeaders.EXPECT);
            if (length > 0) {
                headers.remove(HttpHeaders.TRANSFER_ENCODING);
                headers.setContentLength(length);
            }
        });
        InetSocketAddress client = original.getRemoteAddress();
        return (client == null ? copy : copy.remoteAddress(client)).build();
    }

    @Override
    public Flux<DataBuffer> getBody() {
        return body.length == 0
                ? Flux.empty()
                : Flux.defer(() -> Flux.just(DefaultDataBufferFactory.sharedInstance.wrap(body)));
    }
}
