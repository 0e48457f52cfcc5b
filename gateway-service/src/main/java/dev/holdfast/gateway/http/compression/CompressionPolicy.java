package dev.holdfast.gateway.http.compression;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.web.server.Compression;
import org.springframework.util.InvalidMimeTypeException;
import org.springframework.util.MimeType;
import org.springframework.util.MimeTypeUtils;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

/**
 * Decides which responses Reactor Netty compresses, and adjusts their headers (RFC 9110, sections 7.7, 8.8.3 and
 * 12.5.5). Spring Boot's own rule ignores ranges, {@code no-transform}, {@code ETag} and {@code Vary}. Thread-safe.
 */
final class CompressionPolicy {

    /** Matches gzip with a weight above zero. */
    private static final Pattern ACCEPTS_GZIP =
            Pattern.compile("(?:^|,)\\s*+gzip\\s*+(?:$|,|;\\s*+q=(?:1|0\\.0*+[1-9]))");

    /** A response with one of these headers is already encoded, or has a checksum that compression would break. */
    private static final List<String> EXCLUDING_HEADERS =
            List.of("content-encoding", "content-digest", "repr-digest", "digest", "content-md5");

    private final List<MimeType> types;
    private final List<String> excludedUserAgents;
    private final long minBytes;

    CompressionPolicy(Compression settings) {
        this.types = Stream.of(settings.getMimeTypes())
                .map(MimeTypeUtils::parseMimeType)
                .toList();
        String[] agents = settings.getExcludedUserAgents();
        this.excludedUserAgents = agents == null ? List.of() : List.of(agents);
        this.minBytes = settings.getMinResponseSize().toBytes();
    }

    /** Adjusts the headers of a response that is about to be sent, and returns whether to compress it. */
    boolean prepare(HttpServerRequest request, HttpServerResponse response) {
        HttpHeaders headers = response.responseHeaders();
        int status = response.status().code();
        if (status < 200 || status == 204 || status == 205 || !isCompressible(headers)) {
            return false;
        }
        if (status == 206 || status == 304) {
            addVary(headers);
            return false;
        }
        if (headers.getInt(HttpHeaderNames.CONTENT_LENGTH, Integer.MAX_VALUE) < Math.max(1, minBytes)) {
            return false;
        }
        addVary(headers);
        if (!acceptsCompression(request)) {
            return false;
        }
        weakenETag(headers);
        headers.remove(HttpHeaderNames.ACCEPT_RANGES);
        return true;
    }

    /** Gives a 304 response the headers of the compressed copy, if the client's entity tag shows that it has that. */
    static void prepareNotModified(HttpServerRequest request, HttpServerResponse response) {
        HttpHeaders headers = response.responseHeaders();
        String tag = headers.get(HttpHeaderNames.ETAG);
        if (tag != null && request.requestHeaders().containsValue(HttpHeaderNames.IF_NONE_MATCH, "W/" + tag, false)) {
            addVary(headers);
            weakenETag(headers);
        }
    }

    private boolean isCompressible(HttpHeaders headers) {
        String contentType = headers.get(HttpHeaderNames.CONTENT_TYPE);
        if (contentType == null
                || forbidsTransform(headers)
                || EXCLUDING_HEADERS.stream().anyMatch(headers::contains)) {
            return false;
        }
        try {
            MimeType type = MimeTypeUtils.parseMimeType(contentType);
            // gRPC compresses its own messages, and an idle event stream would hold a compressor's memory.
            return !type.getSubtype().startsWith("grpc")
                    && !type.getSubtype().equals("event-stream")
                    && types.stream().anyMatch(allowed -> allowed.includes(type));
        } catch (InvalidMimeTypeException unknownType) {
            return false;
        }
    }

    private boolean acceptsCompression(HttpServerRequest request) {
        HttpHeaders headers = request.requestHeaders();
        return !request.method().equals(HttpMethod.HEAD)
                && !request.version().equals(HttpVersion.HTTP_1_0)
                && !forbidsTransform(headers)
                && ACCEPTS_GZIP
                        .matcher(headers.get(HttpHeaderNames.ACCEPT_ENCODING, ""))
                        .find()
                && excludedUserAgents.stream()
                        .noneMatch(agent -> headers.contains(HttpHeaderNames.USER_AGENT, agent, true));
    }

    private static boolean forbidsTransform(HttpHeaders headers) {
        return headers.containsValue(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_TRANSFORM, true);
    }

    private static void addVary(HttpHeaders headers) {
        if (!headers.containsValue(HttpHeaderNames.VARY, HttpHeaderNames.ACCEPT_ENCODING, true)
                && !headers.containsValue(HttpHeaderNames.VARY, "*", false)) {
            headers.add(HttpHeaderNames.VARY, "Accept-Encoding");
        }
    }

    private static void weakenETag(HttpHeaders headers) {
        String tag = headers.get(HttpHeaderNames.ETAG);
        if (tag != null && !tag.startsWith("W/")) {
            headers.set(HttpHeaderNames.ETAG, "W/" + tag);
        }
    }
}
