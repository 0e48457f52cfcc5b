package dev.holdfast.model.network;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The host and port on which a node listens. Formatted as {@code host:port}, with an IPv6 address in brackets.
 *
 * @param host a host name, an IPv4 address, or an IPv6 address without brackets
 * @param port 1 to 65535
 */
public record Endpoint(String host, int port) {

    /**
     * Longest time for which the resolved address of a host may be cached. Docker 20.10 gives container names a TTL of 600
     * seconds, although a restarted container can get another container's former address.
     */
    public static final Duration MAX_DNS_TTL = Duration.ofSeconds(10);

    private static final Pattern PATTERN = Pattern.compile(
            "(?:\\[(?<v6>[0-9a-fA-F:.]{2,45})]|(?<name>[A-Za-z0-9]([A-Za-z0-9._-]{0,252}))):(?<port>\\d{1,5})");

    public Endpoint {
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("a port must be between 1 and 65535 (got " + port + ")");
        }
    }

    /**
     * Parses {@code host:port} or {@code [v6]:port}.
     *
     * @throws IllegalArgumentException if the format is invalid
     */
    @JsonCreator
    public static Endpoint parse(String text) {
        Matcher matcher = PATTERN.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    "an address must be host:port, such as \"10.0.0.7:8080\" or \"[fd00::7]:8080\"");
        }
        String host = matcher.group("v6") != null ? matcher.group("v6") : matcher.group("name");
        return new Endpoint(host, Integer.parseInt(matcher.group("port")));
    }

    /** Returns the host for use in a URL, with an IPv6 address in brackets. */
    public String urlHost() {
        return host.indexOf(':') >= 0 ? "[" + host + "]" : host;
    }

    @JsonValue
    @Override
    public String toString() {
        return urlHost() + ":" + port;
    }
}
