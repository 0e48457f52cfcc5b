package dev.holdfast.gateway.http;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.LastHttpContent;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the status of a gRPC, gRPC-Web or Connect streaming call, whose HTTP status is 200 even if it fails. The status
 * is in the headers, in the trailers or, for the last two protocols, in the last frame of the body. That frame is not
 * read if it is compressed or base64-encoded.
 *
 * <p>One thread passes the response to {@link #read}. Any thread may ask for the result.
 */
public final class RpcStatusReader {

    public static final String GRPC_STATUS = "grpc-status";

    private static final int OK = 0;
    private static final int UNKNOWN = 2;
    private static final int LAST_CODE = 16;

    /** The server faults in OpenTelemetry's conventions for gRPC, by their Connect names. Envoy maps them to 5xx. */
    private static final Map<String, Integer> SERVER_FAULTS = Map.of(
            "unknown",
            UNKNOWN,
            "deadline_exceeded",
            4,
            "unimplemented",
            12,
            "internal",
            13,
            "unavailable",
            14,
            "data_loss",
            15);

    private static final Pattern CODE = Pattern.compile("[0-9]{1,2}");
    private static final Pattern GRPC_WEB_STATUS = Pattern.compile("(?im)^grpc-status:[ \t]*(\\S*)");
    private static final Pattern CONNECT_CODE = Pattern.compile("\"code\"\\s*:\\s*\"([a-z_]+)\"");

    /** A frame starts with one byte of flags and four bytes of length. */
    private static final int FRAME_HEADER_BYTES = 5;

    private static final int GRPC_WEB_TRAILERS_FLAGS = 0x80;
    private static final int CONNECT_END_FLAGS = 0x02;

    /** The rest of a longer last frame is ignored. */
    private static final int MAX_LAST_FRAME_BYTES = 16 * 1024;

    private enum Protocol {
        GRPC,
        GRPC_WEB,
        CONNECT
    }

    private final Protocol protocol;
    private final StringBuilder lastFrame = new StringBuilder(0);
    private int frameHeaderBytes;
    private int frameFlags;
    private long frameRemaining;
    private boolean hasStatus;
    private volatile int status = OK;

    private RpcStatusReader(Protocol protocol) {
        this.protocol = protocol;
    }

    /** Returns a reader for the rest of the response, or null if the HTTP status is its only status. */
    public static @Nullable RpcStatusReader of(HttpResponse head) {
        // A gRPC server also sends a status when it rejects a request that is not gRPC with 405 or 415.
        Protocol protocol = head.status().code() == HttpResponseStatus.OK.code() ? protocolOf(head.headers()) : null;
        if (protocol == null) {
            return null;
        }
        RpcStatusReader reader = new RpcStatusReader(protocol);
        reader.setGrpcStatus(head.headers().get(GRPC_STATUS));
        return reader;
    }

    private static @Nullable Protocol protocolOf(HttpHeaders headers) {
        String type = headers.get(HttpHeaderNames.CONTENT_TYPE, "");
        if (type.startsWith("application/grpc")) {
            return type.startsWith("application/grpc-web") ? Protocol.GRPC_WEB : Protocol.GRPC;
        }
        if (type.startsWith("application/connect+")) {
            return Protocol.CONNECT;
        }
        return headers.contains(GRPC_STATUS) ? Protocol.GRPC : null;
    }

    /** Reads the next part of the response, without consuming or retaining it. */
    public void read(HttpContent part) {
        if (protocol != Protocol.GRPC) {
            readFrames(part.content());
        }
        if (part instanceof LastHttpContent last) {
            setGrpcStatus(last.trailingHeaders().get(GRPC_STATUS));
            if (protocol == Protocol.GRPC && !hasStatus) {
                // Clients fail a call that ends without a status.
                status = UNKNOWN;
            }
        }
    }

    /** Returns the gRPC status code if the call has ended with a fault of the server, and otherwise empty. */
    public OptionalInt serverFault() {
        int code = status;
        return code != OK && SERVER_FAULTS.containsValue(code) ? OptionalInt.of(code) : OptionalInt.empty();
    }

    private void readFrames(ByteBuf content) {
        int index = content.readerIndex();
        while (index < content.writerIndex()) {
            if (frameHeaderBytes == 0) {
                frameFlags = content.getUnsignedByte(index++);
                frameHeaderBytes++;
            } else if (frameHeaderBytes < FRAME_HEADER_BYTES) {
                frameRemaining = (frameRemaining << Byte.SIZE) | content.getUnsignedByte(index++);
                frameHeaderBytes++;
            } else {
                int length = (int) Math.min(frameRemaining, content.writerIndex() - index);
                if (isInLastFrame()) {
                    int kept = Math.min(length, MAX_LAST_FRAME_BYTES - lastFrame.length());
                    lastFrame.append(content.getCharSequence(index, kept, StandardCharsets.ISO_8859_1));
                }
                index += length;
                frameRemaining -= length;
            }
            if (frameHeaderBytes == FRAME_HEADER_BYTES && frameRemaining == 0) {
                if (isInLastFrame()) {
                    parseLastFrame();
                }
                frameHeaderBytes = 0;
            }
        }
    }

    private boolean isInLastFrame() {
        return frameFlags == (protocol == Protocol.CONNECT ? CONNECT_END_FLAGS : GRPC_WEB_TRAILERS_FLAGS);
    }

    private void parseLastFrame() {
        Matcher code = (protocol == Protocol.CONNECT ? CONNECT_CODE : GRPC_WEB_STATUS).matcher(lastFrame);
        if (code.find()) {
            if (protocol == Protocol.CONNECT) {
                status = SERVER_FAULTS.getOrDefault(code.group(1), OK);
            } else {
                setGrpcStatus(code.group(1));
            }
        }
        lastFrame.setLength(0);
    }

    /** Treats an invalid code as UNKNOWN, as clients do. */
    private void setGrpcStatus(@Nullable String value) {
        if (value != null) {
            int code = CODE.matcher(value).matches() ? Integer.parseInt(value) : UNKNOWN;
            status = code > LAST_CODE ? UNKNOWN : code;
            hasStatus = true;
        }
    }
}
