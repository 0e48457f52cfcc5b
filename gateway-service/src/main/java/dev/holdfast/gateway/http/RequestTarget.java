package dev.holdfast.gateway.http;

import java.net.URI;
import org.springframework.http.server.reactive.ServerHttpRequest;

/**
 * Keeps two forms of a request target: a valid, normalized URI for Spring and for routing, and the form that nodes
 * receive.
 *
 * <p>Browsers send characters that a URI may not contain, such as {@code |} or a stray {@code %}. The query is
 * forwarded as received, and so is the path if normalization is off. Control characters, {@code #} and non-ASCII bytes
 * are always percent-encoded.
 */
public final class RequestTarget {

    /** Internal header with the forwarded form if it differs. Never accepted from a client or sent to a node. */
    public static final String HEADER = "x-holdfast-target";

    private static final String NOT_IN_URIS = "\"<>\\^`{|}#";

    private static final String HEX = "0123456789ABCDEF";

    private RequestTarget() {}

    /** Returns the path and query that nodes receive. */
    public static String forwardedTarget(ServerHttpRequest request) {
        String received = request.getHeaders().getFirst(HEADER);
        if (received != null) {
            return received;
        }
        URI uri = request.getURI();
        return uri.getRawQuery() == null ? uri.getRawPath() : uri.getRawPath() + '?' + uri.getRawQuery();
    }

    /** Percent-encodes only what cannot be written in a request line. */
    static String toPrintable(String target) {
        return percentEncode(target, false);
    }

    /**
     * Percent-encodes everything that a URI may not contain.
     *
     * @param target of a request line, one character per byte; returned unchanged if it is already a valid URI
     */
    public static String percentEncode(String target) {
        return percentEncode(target, true);
    }

    private static String percentEncode(String target, boolean strict) {
        StringBuilder encoded = null;
        boolean query = false;
        for (int i = 0; i < target.length(); i++) {
            char c = target.charAt(i);
            query |= c == '?';
            if (strict ? isValidInUri(target, i, query) : (c > ' ' && c < 0x7F && c != '#')) {
                if (encoded != null) {
                    encoded.append(c);
                }
                continue;
            }
            if (encoded == null) {
                encoded = new StringBuilder(target.length() + 16).append(target, 0, i);
            }
            encoded.append('%').append(HEX.charAt((c >> 4) & 0xF)).append(HEX.charAt(c & 0xF));
        }
        return encoded == null ? target : encoded.toString();
    }

    private static boolean isValidInUri(String target, int i, boolean query) {
        char c = target.charAt(i);
        return switch (c) {
            case '%' -> isHex(target, i + 1) && isHex(target, i + 2);
            // Brackets are valid outside the path, for example around the IPv6 address of an absolute URI.
            case '[', ']' -> query || target.charAt(0) != '/';
            default -> c > ' ' && c < 0x7F && NOT_IN_URIS.indexOf(c) < 0;
        };
    }

    private static boolean isHex(String target, int i) {
        return i < target.length() && Character.digit(target.charAt(i), 16) >= 0;
    }
}
