package dev.holdfast.gateway.routing;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.traffic.Route;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the route for a host and path, with one hash lookup per host label and path segment, regardless of the number
 * of routes.
 *
 * <p>Paths are interpreted as the most lenient node would: percent-encoding is decoded, encoded slashes and backslashes
 * are separators, repeated slashes are merged, and path parameters ({@code ;x=y}) are ignored. No alternative spelling
 * of a path can therefore bypass its route. Nodes disagree on whether an encoded slash ends path parameters. If the two
 * interpretations match different routes, the path matches none.
 */
final class RouteIndex {

    private static final String WILDCARD = "*.";

    /** Any character that does not end path parameters. */
    private static final char NON_SEPARATOR = ';';

    /** Routes that are equal in this order keep the order of their cluster IDs, and then of their declaration. */
    private static final Comparator<Route> PRECEDENCE = Comparator.<Route>comparingInt(
                    route -> route.order().orElse(0))
            .thenComparingInt(
                    route -> (route.hasWeight() ? 1 : 0) - route.predicates().size())
            .thenComparing(route -> !route.hasWeight());

    private final Map<String, Segment> exactHosts = new HashMap<>();
    private final Map<String, Segment> domains = new HashMap<>();
    private final Segment anyHost = new Segment(null);

    /** If two clusters declare the same route, the cluster with the lower ID wins. */
    RouteIndex(SortedMap<ClusterId, List<Route>> routes) {
        routes.forEach((cluster, clusterRoutes) ->
                clusterRoutes.forEach(route -> rootOf(route.host()).add(new ClusterRoute(cluster, route))));
    }

    private Segment rootOf(String host) {
        if (host.equals(Route.ANY_HOST)) {
            return anyHost;
        }
        return host.startsWith(WILDCARD)
                ? domains.computeIfAbsent(host.substring(WILDCARD.length()), name -> new Segment(null))
                : exactHosts.computeIfAbsent(host, name -> new Segment(null));
    }

    /**
     * Returns the longest matching prefix of the most specific matching host, or null if there is none. Skips
     * routes whose predicates do not match.
     *
     * @param host the Host header, in any case and with an optional port; empty if the request has none
     * @param encoded the percent-encoded path, without dot segments
     */
    @Nullable
    ClusterRoute find(String host, String encoded, RouteCondition condition) {
        String name = normalizeHost(host);
        String path = decode(encoded, '/');
        ClusterRoute found = findDecoded(name, path, condition);
        String other = path.indexOf(';') < 0 ? path : decode(encoded, NON_SEPARATOR);
        return other.equals(path) || Objects.equals(found, findDecoded(name, other, condition)) ? found : null;
    }

    private @Nullable ClusterRoute findDecoded(String name, String path, RouteCondition condition) {
        ClusterRoute found = find(exactHosts.get(name), path, condition);
        int dot = domains.isEmpty() ? -1 : name.indexOf('.');
        while (found == null && dot >= 0) {
            found = find(domains.get(name.substring(dot + 1)), path, condition);
            dot = name.indexOf('.', dot + 1);
        }
        return found != null ? found : anyHost.find(path, condition);
    }

    private static @Nullable ClusterRoute find(@Nullable Segment root, String path, RouteCondition condition) {
        return root == null ? null : root.find(path, condition);
    }

    private static String normalizeHost(String host) {
        // The port follows the last colon, unless that colon is inside a bracketed IPv6 address.
        int colon = host.lastIndexOf(':');
        int end = colon > host.lastIndexOf(']') ? colon : host.length();
        if (end > 0 && host.charAt(end - 1) == '.') {
            end--;
        }
        return host.substring(0, end).toLowerCase(Locale.ROOT);
    }

    /**
     * Decodes each byte to one character, which is sufficient for comparison.
     *
     * @param slashInParameters the replacement for an encoded slash inside path parameters
     */
    private static String decode(String path, char slashInParameters) {
        if (path.indexOf('%') < 0) {
            return path;
        }
        StringBuilder decoded = new StringBuilder(path.length());
        boolean inParameters = false;
        for (int i = 0; i < path.length(); i++) {
            char c = path.charAt(i);
            inParameters &= c != '/';
            if (c == '%'
                    && i + 2 < path.length()
                    && HexFormat.isHexDigit(path.charAt(i + 1))
                    && HexFormat.isHexDigit(path.charAt(i + 2))) {
                c = (char) HexFormat.fromHexDigits(path, i + 1, i + 3);
                i += 2;
            }
            inParameters |= c == ';';
            boolean slash = c == '/' || c == '\\';
            decoded.append(slash ? (inParameters ? slashInParameters : '/') : c);
        }
        return decoded.toString();
    }

    /** A node in the trie of path prefixes. */
    private static final class Segment {

        private final Map<String, Segment> children = new HashMap<>();
        private final List<ClusterRoute> candidates = new ArrayList<>(0);
        private final @Nullable Segment parent;

        Segment(@Nullable Segment parent) {
            this.parent = parent;
        }

        void add(ClusterRoute route) {
            Segment current = this;
            for (String name : decode(route.route().pathPrefix(), '/').split("/", -1)) {
                if (!name.isEmpty()) {
                    Segment shorter = current;
                    current = current.children.computeIfAbsent(name, absent -> new Segment(shorter));
                }
            }
            int position = current.candidates.size();
            while (position > 0
                    && PRECEDENCE.compare(current.candidates.get(position - 1).route(), route.route()) > 0) {
                position--;
            }
            current.candidates.add(position, route);
        }

        @Nullable
        ClusterRoute find(String path, RouteCondition condition) {
            for (Segment prefix = longestPrefix(path); prefix != null; prefix = prefix.parent) {
                for (int i = 0; i < prefix.candidates.size(); i++) {
                    ClusterRoute candidate = prefix.candidates.get(i);
                    if (candidate.route().predicates().isEmpty() || condition.matches(prefix.candidates, i)) {
                        return candidate;
                    }
                }
            }
            return null;
        }

        private Segment longestPrefix(String path) {
            Segment current = this;
            int start = 1;
            while (!current.children.isEmpty() && start <= path.length()) {
                int slash = path.indexOf('/', start);
                int end = slash < 0 ? path.length() : slash;
                if (end > start) {
                    Segment child = current.child(path.substring(start, end));
                    if (child == null) {
                        break;
                    }
                    current = child;
                }
                start = end + 1;
            }
            return current;
        }

        private @Nullable Segment child(String name) {
            Segment named = children.get(name);
            int parameters = named == null ? name.indexOf(';') : -1;
            if (parameters == 0) {
                // The segment consists only of parameters, so it is empty.
                return this;
            }
            return parameters < 0 ? named : children.get(name.substring(0, parameters));
        }
    }
}
