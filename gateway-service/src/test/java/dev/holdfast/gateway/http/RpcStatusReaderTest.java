package dev.holdfast.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RpcStatusReaderTest {

    @Test
    void reportsOnlyServerFaults() {
        assertThat(IntStream.rangeClosed(0, 16)
                        .filter(code -> faultInTrailers(Integer.toString(code)).isPresent()))
                .containsExactly(2, 4, 12, 13, 14, 15);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "17", "-1", "OK", "99999999999"})
    void treatsInvalidStatusAsUnknown(String status) {
        assertThat(faultInTrailers(status)).hasValue(2);
    }

    @Test
    void treatsMissingStatusAsUnknownWhenResponseEnds() {
        RpcStatusReader reader = reader("application/grpc+proto");
        assertThat(reader.serverFault()).isEmpty();

        reader.read(LastHttpContent.EMPTY_LAST_CONTENT);

        assertThat(reader.serverFault()).hasValue(2);
    }

    @Test
    void ignoresOtherResponses() {
        HttpResponse rejection = head(HttpResponseStatus.METHOD_NOT_ALLOWED, "text/plain");
        rejection.headers().set("grpc-status", "13");

        assertThat(RpcStatusReader.of(rejection)).isNull();
        assertThat(RpcStatusReader.of(head(HttpResponseStatus.OK, "application/json")))
                .isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            application/grpc-web       | 128 | grpc-message:x~grpc-status: 14~                  | 14
            application/grpc-web+proto | 128 | grpc-status:5~grpc-message:grpc-status:13~       | 0
            application/grpc-web+proto | 129 | grpc-status:13~                                  | 0
            application/connect+json   | 2   | {"error": {"message": "x", "code": "internal"}}  | 13
            application/connect+proto  | 2   | {"error":{"code":"not_found"}}                   | 0
            application/connect+proto  | 2   | {"metadata":{"code":["internal"]}}               | 0
            """)
    void readsLastFrameAcrossChunks(String type, int flags, String lastFrame, int expected) {
        ByteBuf body = Unpooled.wrappedBuffer(new byte[1024]).clear();
        writeFrame(body, 0, "grpc-status:15\r\n{\"code\":\"data_loss\"}" + " ".repeat(300));
        writeFrame(body, 0, "");
        writeFrame(body, flags, lastFrame.replace("~", "\r\n"));

        for (int size = 1; size <= body.readableBytes(); size++) {
            RpcStatusReader reader = reader(type);
            for (int start = 0; start < body.readableBytes(); start += size) {
                ByteBuf chunk = body.slice(start, Math.min(size, body.readableBytes() - start));
                reader.read(new DefaultHttpContent(chunk));
                assertThat(chunk.readerIndex()).isZero();
            }
            reader.read(LastHttpContent.EMPTY_LAST_CONTENT);

            assertThat(reader.serverFault().orElse(0))
                    .as("chunks of %d bytes", size)
                    .isEqualTo(expected);
        }
    }

    private static void writeFrame(ByteBuf body, int flags, String payload) {
        body.writeByte(flags).writeInt(payload.length()).writeCharSequence(payload, StandardCharsets.US_ASCII);
    }

    private static OptionalInt faultInTrailers(String status) {
        RpcStatusReader reader = reader("application/grpc");
        LastHttpContent end = new DefaultLastHttpContent(Unpooled.EMPTY_BUFFER);
        end.trailingHeaders().set("grpc-status", status);
        reader.read(end);
        return reader.serverFault();
    }

    private static RpcStatusReader reader(String type) {
        return Objects.requireNonNull(RpcStatusReader.of(head(HttpResponseStatus.OK, type)));
    }

    private static HttpResponse head(HttpResponseStatus status, String type) {
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, status);
        head.headers().set("content-type", type);
        return head;
    }
}
