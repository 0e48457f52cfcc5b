package dev.holdfast.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Publisher;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.server.reactive.ServerHttpResponseDecorator;
import org.springframework.mock.http.server.reactive.MockServerHttpResponse;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

class SingleWriteResponseTest {

    /** Records what is written, and whether it was a {@link Mono}, which servers send together with the headers. */
    private static final class RecordingResponse extends ServerHttpResponseDecorator {

        private final List<String> singleWrites = new ArrayList<>();
        private final List<String> streamedChunks = new ArrayList<>();

        RecordingResponse() {
            super(new MockServerHttpResponse());
        }

        @Override
        public Mono<Void> writeWith(Publisher<? extends DataBuffer> body) {
            List<String> written = body instanceof Mono ? singleWrites : streamedChunks;
            return Flux.from(body)
                    .doOnNext(chunk -> written.add(chunk.toString(StandardCharsets.UTF_8)))
                    .then();
        }
    }

    private final RecordingResponse client = new RecordingResponse();
    private final SingleWriteResponse response = new SingleWriteResponse(client);
    private final Sinks.Many<String> node = Sinks.many().unicast().onBackpressureBuffer();

    @BeforeEach
    void declareLength() {
        response.getHeaders().setContentLength(4);
    }

    private Flux<DataBuffer> body() {
        return node.asFlux().map(chunk -> client.bufferFactory().wrap(chunk.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void sendsSingleChunkBodyInOneWrite() {
        var _ = response.writeWith(body()).subscribe();
        node.tryEmitNext("body").orThrow();
        node.tryEmitComplete().orThrow();

        assertThat(client.singleWrites).containsExactly("body");
        assertThat(client.streamedChunks).isEmpty();
    }

    @Test
    void streamsMultiChunkBody() {
        var _ = response.writeWith(body()).subscribe();
        node.tryEmitNext("bo").orThrow();

        assertThat(client.streamedChunks).containsExactly("bo");

        node.tryEmitNext("dy").orThrow();

        assertThat(client.streamedChunks).containsExactly("bo", "dy");
    }

    @Test
    void streamsBodyOfUnknownLength() {
        response.getHeaders().clear();
        var _ = response.writeWith(body()).subscribe();
        node.tryEmitNext("body").orThrow();

        assertThat(client.streamedChunks).containsExactly("body");
    }
}
