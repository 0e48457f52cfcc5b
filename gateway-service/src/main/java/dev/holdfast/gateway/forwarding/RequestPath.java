package dev.holdfast.gateway.forwarding;

import dev.holdfast.gateway.forwarding.PathSettings.EncodedSlashes;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Writes each path in the one form that stands for all equivalent ones (RFC 3986, 6.2.2): nothing is encoded that needn't be, and
 * dot segments are resolved. What routes are found by is then what nodes see, and another spelling gets nobody past a route.
 */
final class RequestPath {

    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private static final String SLASH = "%2F";

    private static final String BACKSLASH = "%5C";

    private static final String SEMICOLON = "%3B";

    private final PathSettings settings;

    RequestPath(PathSettings settings) {
        this.settings = settings;
    }

    /**
     * @param target path and query, encoded; returned as it is when it has that form already
     * @return null when the path has to be refused: some nodes would find other dot segments in it than this gateway does
     */
    @Nullable
    String normalised(String target) {
        if (target.indexOf('%') < 0 && !target.contains("/.") && !(settings.mergeSlashes() && target.contains("//"))) {
            return target;
        }
        int query = target.indexOf('?');
        String path = decoded(
                query < 0 ? target : target.substring(0, query), settings.encodedSlashes() == EncodedSlashes.DECODE);
        if (settings.encodedSlashes() == EncodedSlashes.REFUSE && (path.contains(SLASH) || path.contains(BACKSLASH))) {
            return null;
        }
        String resolved = hasToBeResolved(path) ? resolved(path) : path;
        return resolved == null || query < 0 ? resolved : resolved + target.substring(query);
    }

    /**
     * Returns the target that nodes receive, or null if that is {@code normalized}.
     *
     * @param received path and query as the client sent them
     * @param normalized the result of {@link #normalised}
     */
    @Nullable
    String forwarded(String received, String normalized) {
        if (received.equals(normalized)) {
            return null;
        }
        String forwarded = RequestTarget.printable(received);
        if (settings.normalize()) {
            int query = forwarded.indexOf('?');
            forwarded = query < 0
                    ? normalized
                    : normalized.substring(0, normalized.indexOf('?')) + forwarded.substring(query);
        }
        return forwarded.equals(normalized) ? null : forwarded;
    }

    /** Decodes what needs no percent-encoding in a valid URI path, and keeps dot segments. */
    static String withUnreservedDecoded(String path) {
        return decoded(path, false);
    }

    /** Each {@code %} is followed by two digits. */
    private static String decoded(String path, boolean slashes) {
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
            } else if (slashes && (encoded == '/' || encoded == '\\')) {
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

    private boolean hasToBeResolved(String path) {
        return path.contains("/.")
                || path.contains(SLASH + ".")
                || path.contains(BACKSLASH + ".")
                || (settings.mergeSlashes() && path.contains("//"));
    }

    /** RFC 3986, 5.2.4; null when a segment hides dots. */
    private @Nullable String resolved(String path) {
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
            } else if (hidesDots(segment)) {
                return null;
            } else if (last || !segment.isEmpty() || !settings.mergeSlashes()) {
                resolved.append('/').append(segment);
            }
        }
        return resolved.toString();
    }

    /** Some nodes take encoded slashes and backslashes for slashes, and look at a name without its parameters: {@code ..;x}. */
    private static boolean hidesDots(String segment) {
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
