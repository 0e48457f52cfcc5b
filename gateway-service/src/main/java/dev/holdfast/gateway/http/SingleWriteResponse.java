package dev.holdfast.gateway.http;

import org.reactivestreams.Publisher;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.http.server.reactive.ServerHttpResponseDecorator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Sends the headers and the body in one write if the body arrived in one chunk, as most do. Otherwise they would be
 * written separately, and a write costs more than all other work for a request.
 */
public final class SingleWriteResponse extends ServerHttpResponseDecorator {

    public SingleWriteResponse(ServerHttpResponse delegate) {
        super(delegate);
    }

    @Override
    public Mono<Void> writeWith(Publisher<? extends DataBuffer> body) {
        long length = getHeaders().getContentLength();
        if (length <= 0) {
            return super.writeWith(body);
        }
        return Flux.<DataBuffer>from(body)
                .switchOnFirst((first, chunks) -> {
                    DataBuffer chunk = first.get();
                    boolean complete = chunk != null && chunk.readableByteCount() == length;
                    // The end of the body has arrived with the chunk or, for HTTP/2, in the next frame.
                    return super.writeWith(complete ? chunks.single() : chunks);
                })
                .then();
    }
}
