package dev.holdfast.gateway.forwarding.mirror;

import dev.holdfast.gateway.http.stage.SubrequestResponse;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferFactory;
import org.springframework.core.io.buffer.DataBufferUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Reads and discards the response to a mirrored request, so that the connection can be reused. */
final class DiscardingResponse extends SubrequestResponse {

    DiscardingResponse(DataBufferFactory buffers) {
        super(buffers);
    }

    @Override
    protected Mono<Void> handleBody(Flux<DataBuffer> body) {
        return body.doOnNext(DataBufferUtils::release).then();
    }

    @Override
    protected boolean isAwaited() {
        return false;
    }

    @Override
    protected boolean isForClient() {
        return false;
    }

    @Override
    protected boolean isMirrored() {
        return true;
    }
}
