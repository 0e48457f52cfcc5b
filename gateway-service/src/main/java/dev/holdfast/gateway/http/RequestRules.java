package dev.holdfast.gateway.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Validates a request line and headers, so that every hop interprets the request in the same way (RFC 9112). Netty's
 * codec has already rejected unparsable requests, bare line endings, and {@code Content-Length} combined with chunked
 * encoding.
 */
public final class RequestRules {

    /** More digits could overflow a long. */
    private static final int MAX_LENGTH_DIGITS = 18;

    private static final int MAX_PORT = 65_535;

    private RequestRules() {}

    /** Returns the rule that the request violates, or null if it is valid. */
    public static @Nullable String findViolation(HttpRequest request) {
        HttpVersion version = request.protocolVersion();
        if (!version.equals(HttpVersion.HTTP_1_1) && !version.equals(HttpVersion.HTTP_1_0)) {
            return "the protocol version must be HTTP/1.1 or HTTP/1.0";
        }
        if (request.method().equals(HttpMethod.CONNECT)) {
            return "the CONNECT method is not supported";
        }
        String framing = framingViolation(request.headers(), version);
        return framing != null ? framing : hostViolation(request.headers().getAll(HttpHeaderNames.HOST), version);
    }

    private static @Nullable String framingViolation(HttpHeaders headers, HttpVersion version) {
        List<String> codings = headers.getAll(HttpHeaderNames.TRANSFER_ENCODING);
        List<String> lengths = headers.getAll(HttpHeaderNames.CONTENT_LENGTH);
        if (codings.isEmpty()) {
            return lengths.isEmpty() || (lengths.size() == 1 && isNumber(lengths.getFirst(), MAX_LENGTH_DIGITS))
                    ? null
                    : "Content-Length must be a single number";
        }
        boolean chunked = codings.size() == 1 && codings.getFirst().equalsIgnoreCase("chunked");
        return chunked && lengths.isEmpty() && version.equals(HttpVersion.HTTP_1_1)
                ? null
                : "Transfer-Encoding must be exactly chunked, in HTTP/1.1 and without Content-Length";
    }

    private static @Nullable String hostViolation(List<String> hosts, HttpVersion version) {
        boolean optional = version.equals(HttpVersion.HTTP_1_0);
        return (hosts.isEmpty() && optional) || (hosts.size() == 1 && isHost(hosts.getFirst()))
                ? null
                : "the request must have one Host header with a name or address and an optional port";
    }

    /** Returns whether this is a host name or an address, with an optional port. */
    public static boolean isHost(String host) {
        int nameEnd = host.startsWith("[") ? host.indexOf(']') + 1 : host.indexOf(':');
        int end = nameEnd < 0 ? host.length() : nameEnd;
        boolean port = end == host.length() || (host.charAt(end) == ':' && isPort(host.substring(end + 1)));
        return end > 0
                && port
                && host.chars().limit(end).allMatch(c -> isHostCharacter((char) c, host.startsWith("[")));
    }

    private static boolean isHostCharacter(char c, boolean literal) {
        return (c >= 'a' && c <= 'z')
                || (c >= 'A' && c <= 'Z')
                || (c >= '0' && c <= '9')
                || (literal ? ":.[]".indexOf(c) >= 0 : "-._~".indexOf(c) >= 0);
    }

    public static boolean isPort(String text) {
        return isNumber(text, 5) && Integer.parseInt(text) <= MAX_PORT;
    }

    private static boolean isNumber(String text, int maxDigits) {
        return !text.isEmpty() && text.length() <= maxDigits && text.chars().allMatch(c -> c >= '0' && c <= '9');
    }

    /**
     * Returns the path and query of a request target, which may be in absolute form, as sent to proxies.
     *
     * @param host the request's {@code Host} header, which an absolute URL must match
     * @return null if the target has no valid path
     */
    public static @Nullable String extractPath(String target, @Nullable String host) {
        if (target.startsWith("/")) {
            return target;
        }
        int authority = target.indexOf("://") + 3;
        boolean url = target.regionMatches(true, 0, "http://", 0, authority)
                || target.regionMatches(true, 0, "https://", 0, authority);
        if (authority < 3 || !url) {
            return null;
        }
        int end = authority;
        while (end < target.length() && "/?#".indexOf(target.charAt(end)) < 0) {
            end++;
        }
        if (!target.substring(authority, end).equalsIgnoreCase(host)) {
            return null;
        }
        return target.startsWith("/", end) ? target.substring(end) : "/" + target.substring(end);
    }
}
