package dev.holdfast.gateway.client;

import io.netty.util.NetUtil;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The trustworthy part of a request's proxy chain: the client first, then the trusted proxies that forwarded the
 * request. Addresses that the client itself supplied are excluded.
 */
public record ForwardedFor(List<InetAddress> addresses) {

    /** One {@code name=value} pair of a {@code Forwarded} header, and its delimiter. */
    private static final Pattern PAIR =
            Pattern.compile("\\G[ \\t]*([^=;,\"\\s]+)=(\"(?:[^\"\\\\]|\\\\.)*\"|[^;,\"\\s]*)[ \\t]*([;,]|$)");

    public ForwardedFor {
        addresses = List.copyOf(addresses);
    }

    /**
     * Builds the chain from a request's headers.
     *
     * @param peer the remote address of the connection
     * @param xForwardedFor all {@code X-Forwarded-For} values
     * @param forwarded all RFC 7239 values; used only without {@code X-Forwarded-For}, because a proxy that supports
     *     one header passes the client's values of the other through
     */
    static ForwardedFor of(
            InetAddress peer, List<String> xForwardedFor, List<String> forwarded, TrustedAddresses trusted) {
        if (!trusted.contains(peer)) {
            return new ForwardedFor(List.of(peer));
        }
        List<String> reported = xForwardedFor.isEmpty()
                ? parseForwarded(String.join(",", forwarded))
                : List.of(String.join(",", xForwardedFor).split(",", -1));
        Deque<InetAddress> chain = new ArrayDeque<>(List.of(peer));
        for (int i = reported.size() - 1; i >= 0 && trusted.contains(chain.getFirst()); i--) {
            InetAddress before = parseAddress(reported.get(i).strip());
            if (before == null) {
                break;
            }
            chain.addFirst(before);
        }
        return new ForwardedFor(List.copyOf(chain));
    }

    private static List<String> parseForwarded(String forwarded) {
        List<String> clients = new ArrayList<>();
        Matcher pairs = PAIR.matcher(forwarded);
        int end = 0;
        while (end < forwarded.length() && pairs.find()) {
            if (pairs.group(1).equalsIgnoreCase("for")) {
                clients.add(pairs.group(2).replace("\"", ""));
            }
            end = pairs.end();
        }
        return end == forwarded.length() ? clients : List.of();
    }

    /** Parses an address that may include a port. Returns null if it is invalid. */
    private static @Nullable InetAddress parseAddress(String text) {
        int colon = text.indexOf(':');
        if (text.startsWith("[")) {
            int end = text.indexOf(']');
            return end < 0 ? null : NetUtil.createInetAddressFromIpAddressString(text.substring(1, end));
        }
        boolean hasPort = colon >= 0 && colon == text.lastIndexOf(':');
        return NetUtil.createInetAddressFromIpAddressString(hasPort ? text.substring(0, colon) : text);
    }

    InetAddress client() {
        return addresses.getFirst();
    }

    /** Formats the chain as an {@code X-Forwarded-For} value. */
    public String toXForwardedFor() {
        return addresses.size() == 1
                ? client().getHostAddress()
                : addresses.stream().map(InetAddress::getHostAddress).collect(Collectors.joining(", "));
    }

    /**
     * Formats the chain as a {@code Forwarded} value.
     *
     * @param host that the client requested
     * @param proto that the client used
     */
    public String toForwarded(String host, String proto) {
        StringBuilder elements = new StringBuilder(64);
        for (InetAddress address : addresses) {
            boolean first = elements.isEmpty();
            elements.append(first ? "for=" : ", for=");
            if (address instanceof Inet6Address) {
                elements.append("\"[").append(address.getHostAddress()).append("]\"");
            } else {
                elements.append(address.getHostAddress());
            }
            if (first) {
                elements.append(";host=\"").append(host).append("\";proto=").append(proto);
            }
        }
        return elements.toString();
    }
}
