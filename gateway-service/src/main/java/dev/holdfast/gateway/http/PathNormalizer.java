package dev.holdfast.gateway.http;

import dev.holdfast.gateway.http.PathSettings.EncodedSlashes;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Normalizes request paths (RFC 3986, section 6.2.2): decodes unreserved characters and resolves dot segments. Routing
 * and nodes then see the same path, so an alternative spelling cannot bypass a route.
 */
public final class PathNormalizer {

    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private static final String SLASH = "%2F";

    private static final String BACKSLASH = "%5C";

    private static final String SEMICOLON = "%3B";

    private final PathSettings settings;

    public PathNormalizer(PathSettings settings) {
        this.settings = settings;
    }

    /**
     * Returns the normalized request target.
     *
     * @param target encoded path and query; returned unchanged if it is already normalized
     * @return null if the path must be rejected, because some nodes would find other dot segments in it than the
     *     gateway
     */
    @Nullable
    public String normalize(String target) {
        if (target.indexOf('%') < 0 && !target.contains("/.") && !(settings.mergeSlashes() && target.contains("//"))) {
            return target;
        }
        int query = target.indexOf('?');
        String path = decode(
                query < 0 ? target : target.substring(0, query), settings.encodedSlashes() == EncodedSlashes.DECODE);
        if (settings.encodedSlashes() == EncodedSlashes.REJECT && (path.contains(SLASH) || path.contains(BACKSLASH))) {
            return null;
        }
        String resolved = needsResolution(path) ? resolveDotSegments(path) : path;
        return resolved == null || query < 0 ? resolved : resolved + target.substring(query);
    }

    /**
     * Returns the target that nodes receive, or null if that is {@code normalized}.
     *
     * @param received path and query as the client sent them
     * @param normalized the result of {@link #normalize}
     */
    @Nullable
    public String forwardedTarget(String received, String normalized) {
        if (received.equals(normalized)) {
            return null;
        }
        String forwarded = RequestTarget.toPrintable(received);
        if (settings.normalize()) {
            int query = forwarded.indexOf('?');
            forwarded = query < 0
                    ? normalized
                    : normalized.substring(0, normalized.indexOf('?')) + forwarded.substring(query);
        }
        return forwarded.equals(normalized) ? null : forwarded;
    }

    /** Decodes what needs no percent-encoding in a valid URI path, and keeps dot segments. */
    public static String withUnreservedDecoded(String path) {
        return decode(path, false);
    }

    /** Requires every {@code %} to be followed by two hexadecimal digits. */
    private static String decode(String path, boolean decodeSlashes) {
        int start = path.indexOf('%');
        if (start < 0) {
            return path;
        }
        StringBuilder decoded = new StringBuilder(path.length()).append(path, 0, start);
        for (int i = start; i < path.length(); i++) {
            if (path.charAt(i) != '%') {
                decoded.append(path.charAt(i));
                continue;
            }
            int encoded = HexFormat.fromHexDigits(path, i + 1, i + 3);
            i += 2;
            if (isUnreserved(encoded)) {
                decoded.append((char) encoded);
            } else if (decodeSlashes && (encoded == '/' || encoded == '\\')) {
                decoded.append('/');
            } else {
                decoded.append('%').append(HEX.toHexDigits((byte) encoded));
            }
        }
        return decoded.toString();
    }

    private static boolean isUnreserved(int c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || "-._~".indexOf(c) >= 0;
    }

    private boolean needsResolution(String path) {
        return path.contains("/.")
                || path.contains(SLASH + ".")
                || path.contains(BACKSLASH + ".")
                || (settings.mergeSlashes() && path.contains("//"));
    }

    /** Removes dot segments (RFC 3986, section 5.2.4). Returns null if a segment contains a hidden one. */
    private @Nullable String resolveDotSegments(String path) {
        StringBuilder resolved = new StringBuilder(path.length());
        int end;
        for (int start = 0; start < path.length(); start = end) {
            int slash = path.indexOf('/', start + 1);
            boolean last = slash < 0;
            end = last ? path.length() : slash;
            String segment = path.substring(start + 1, end);
            if (segment.equals(".") || segment.equals("..")) {
                if (segment.length() == 2) {
                    resolved.setLength(Math.max(0, resolved.lastIndexOf("/")));
                }
                resolved.append(last ? "/" : "");
            } else if (hasHiddenDotSegment(segment)) {
                return null;
            } else if (last || !segment.isEmpty() || !settings.mergeSlashes()) {
                resolved.append('/').append(segment);
            }
        }
        return resolved.toString();
    }

    /** Some nodes treat encoded slashes and backslashes as slashes, and ignore path parameters, as in {@code ..;x}. */
    private static boolean hasHiddenDotSegment(String segment) {
        for (int dot = segment.indexOf('.'); dot >= 0; dot = segment.indexOf('.', dot + 1)) {
            int end = segment.startsWith("..", dot) ? dot + 2 : dot + 1;
            if ((dot == 0 || isSlash(segment, dot - 3)) && (end == segment.length() || endsName(segment, end))) {
                return true;
            }
        }
        return false;
    }

    private static boolean endsName(String segment, int at) {
        return isSlash(segment, at) || segment.charAt(at) == ';' || segment.startsWith(SEMICOLON, at);
    }

    private static boolean isSlash(String segment, int at) {
        return segment.startsWith(SLASH, at) || segment.startsWith(BACKSLASH, at);
    }
}
